package io.clusterapi.controlplane.planning.snapshot;

import io.clusterapi.controlplane.planning.cluster.ControlPlaneSpecs;
import io.clusterapi.controlplane.planning.cluster.KnownCluster;
import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.planning.Note;
import java.util.List;
import java.util.Optional;

/** The snapshots that must precede the first Machine of a new version. */
public final class UpgradeSnapshots {
  private UpgradeSnapshots() {}

  /** Whether a schedule still wants its snapshot before the declared version. */
  public static boolean isMissing(
      KubeadmControlPlane controlPlane, KnownCluster cluster, ClusterSnapshot snapshot) {
    return !findWaiting(controlPlane, cluster, snapshot).isEmpty();
  }

  /** Orders the missing snapshots, and returns a line about each. */
  public static List<String> order(ControlPlaneScope scope) {
    return findWaiting(scope.object(), scope.cluster(), scope.snapshot()).stream()
        .map(series -> order(series, scope))
        .toList();
  }

  private static String order(SnapshotSeries series, ControlPlaneScope scope) {
    Optional<EtcdSnapshot> last = findLast(series, scope.object());
    if (last.map(EtcdSnapshots::hasEnded).orElse(true) && SnapshotSchedules.applies(scope)) {
      SnapshotSchedules.createAt(
          last.map(failed -> EtcdSnapshots.time(failed).plus(SnapshotSeries.AFTER_FAILURE))
              .orElse(scope.now()),
          series,
          upgradeOf(scope.object()),
          Note.of(
              SnapshotReason.BeforeUpgrade,
              "the control plane is about to be upgraded to %s",
              scope.object().getSpec().version),
          scope);
    }
    return "spec.beforeUpgrade of EtcdSnapshotSchedule %s waits for %s"
        .formatted(series.name(), last.map(EtcdSnapshots::describe).orElse("a snapshot"));
  }

  private static List<SnapshotSeries> findWaiting(
      KubeadmControlPlane controlPlane, KnownCluster cluster, ClusterSnapshot snapshot) {
    return ControlPlaneSpecs.externalEtcd(controlPlane)
        ? List.of()
        : SnapshotSeries.all(cluster, snapshot).stream()
            .filter(series -> !Boolean.FALSE.equals(series.schedule().getSpec().beforeUpgrade))
            .filter(
                series -> findLast(series, controlPlane).filter(EtcdSnapshots::isReady).isEmpty())
            .toList();
  }

  private static Optional<EtcdSnapshot> findLast(
      SnapshotSeries series, KubeadmControlPlane controlPlane) {
    return series.newest(taken -> SnapshotSeries.upgradeOf(taken).equals(upgradeOf(controlPlane)));
  }

  /** An upgrade that was called off and comes again has another generation. */
  private static String upgradeOf(KubeadmControlPlane controlPlane) {
    return controlPlane.getSpec().version + "/" + controlPlane.getMetadata().getGeneration();
  }
}
