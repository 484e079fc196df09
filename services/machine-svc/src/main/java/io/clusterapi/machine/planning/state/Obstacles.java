package io.clusterapi.machine.planning.state;

import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.operations.EtcdRestore;
import io.clusterapi.planning.Activity;
import io.clusterapi.planning.Arbiter;
import io.clusterapi.planning.Obstacle;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Collects the obstacles of a cluster's workers, and asks the {@link Arbiter}. */
public final class Obstacles {
  private Obstacles() {}

  /**
   * @param actor the object that would end or begin Machines
   */
  public static boolean admit(Activity activity, HasMetadata actor, ClusterSnapshot snapshot) {
    Set<Obstacle> present = EnumSet.noneOf(Obstacle.class);
    Optional<ClusterSummary> cluster = ClusterSummary.of(snapshot);
    if (cluster.filter(ClusterSummary::deleting).isPresent()) {
      present.add(Obstacle.Deleting);
    }
    if (cluster.filter(found -> found.pauses(actor)).isPresent()) {
      present.add(Obstacle.Paused);
    }
    if (findRestore(snapshot).isPresent()) {
      present.add(Obstacle.Restoring);
    }
    return Arbiter.admits(activity, present);
  }

  /**
   * The name of the EtcdRestore that holds the control plane. Until its end, no Node tells the
   * truth and no Machine can join.
   */
  public static Optional<String> findRestore(ClusterSnapshot snapshot) {
    return snapshot.views(ControlPlaneDesired.class).stream()
        .flatMap(
            controlPlane ->
                Stream.ofNullable(
                    controlPlane.getMeta().getAnnotations().get(EtcdRestore.IN_PROGRESS)))
        .findFirst();
  }
}
