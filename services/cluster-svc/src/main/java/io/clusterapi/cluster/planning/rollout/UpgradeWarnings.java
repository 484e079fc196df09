package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.cluster.planning.preflight.UpgradeCheckGate;
import io.clusterapi.cluster.planning.preflight.Versions;
import io.clusterapi.cluster.planning.state.ClusterSummary;
import io.clusterapi.cluster.planning.state.Clusters;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.ControlPlaneObserved;
import io.clusterapi.events.MachineDeploymentDesired;
import io.clusterapi.events.MachinePoolDesired;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.KubeletVersions;
import io.clusterapi.model.ManagedService;
import io.clusterapi.model.core.Cluster;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs the pre-flight once for each upgrade that no policy governs. Nothing waits for it. The
 * published versions show an upgrade, whichever object and tool declared it.
 */
public final class UpgradeWarnings implements ClusterPlanner {
  @Override
  public boolean isAffectedBy(Object change) {
    return change instanceof Cluster
        || change instanceof ControlPlaneDesired
        || change instanceof WorkersObserved
        || change instanceof MachineDeploymentDesired
        || change instanceof MachinePoolDesired;
  }

  @Override
  public List<Effect> plan(ClusterSnapshot snapshot) {
    return snapshot
        .named(Cluster.class, snapshot.cluster())
        .filter(cluster -> !cluster.isMarkedForDeletion() && !Clusters.isPaused(cluster))
        .flatMap(cluster ->
            findUpgrade(cluster, snapshot)
                .filter(_ -> !PermitStep.governs(cluster, snapshot))
                .flatMap(upgrade -> UpgradeCheckGate.begin(cluster, upgrade, snapshot)))
        .stream()
        .toList();
  }

  /** A name for the upgrade that is due or under way. */
  private static Optional<String> findUpgrade(Cluster cluster, ClusterSnapshot snapshot) {
    ClusterSummary summary = ClusterSummary.of(cluster, snapshot);
    String declared = UpgradeCheckGate.declaredVersion(cluster, summary);
    if (summary.controlPlane().filter(plane -> isBehind(plane, declared)).isPresent()) {
      return Optional.of(declared);
    }
    return summary
        .workers()
        .filter(workers -> workers.getWorkers().getUpToDate() < workers.getWorkers().getReplicas())
        .flatMap(workers ->
            newestOfWorkers(snapshot)
                .filter(newest ->
                    workers.getVersions().keySet().stream()
                        .anyMatch(running ->
                            Versions.isOlder(running, newest)
                                && !KubeletVersions.matches(running, newest))))
        // The check of a topology has covered its workers.
        .map(newest -> cluster.getSpec().topology == null ? newest + "-workers" : declared);
  }

  /** A control plane without Machines is a cloud's, which may choose the patch release. */
  private static boolean isBehind(ControlPlaneObserved plane, String declared) {
    return plane.getInitialized()
        && Versions.isOlder(plane.getVersion(), declared)
        && (plane.getCounts().getReplicas() > 0
            || ManagedService.runsDeclaredPatch(plane.getMeta().getKind())
            || Versions.minor(plane.getVersion()) < Versions.minor(declared));
  }

  private static Optional<String> newestOfWorkers(ClusterSnapshot snapshot) {
    return Stream.concat(
            snapshot.views(MachineDeploymentDesired.class).stream()
                .map(MachineDeploymentDesired::getVersion),
            snapshot.views(MachinePoolDesired.class).stream().map(MachinePoolDesired::getVersion))
        .max(Versions.ORDER);
  }
}
