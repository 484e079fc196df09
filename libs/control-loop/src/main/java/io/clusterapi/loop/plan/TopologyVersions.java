package io.clusterapi.loop.plan;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ClusterObserved;
import java.util.Optional;

/** Compares the version of a Cluster's topology with the version of its control plane. */
public final class TopologyVersions {
  private TopologyVersions() {}

  /**
   * The topology's version while no upgrade to it has begun. A Machine that is created meanwhile
   * would soon be replaced. An upgrade that has begun needs new Machines at each of its steps, and
   * a held one may wait for weeks.
   */
  public static Optional<String> findPending(ClusterSnapshot snapshot, String controlPlaneVersion) {
    return snapshot
        .view(ClusterDesired.class)
        .map(ClusterDesired::getTopologyVersion)
        .filter(version -> !version.isEmpty() && !version.equals(controlPlaneVersion))
        .filter(version -> !isPlanned(snapshot, version) && !RolloutGate.isWaiting(snapshot));
  }

  private static boolean isPlanned(ClusterSnapshot snapshot, String version) {
    return snapshot
        .view(ClusterObserved.class)
        .filter(observed -> observed.getControlPlaneUpgradePlan().contains(version))
        .isPresent();
  }
}
