package io.clusterapi.controlplane.planning.snapshot;

import io.clusterapi.controlplane.planning.cluster.ControlPlaneSpecs;
import io.clusterapi.controlplane.planning.cluster.KnownCluster;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.controlplane.KubeadmControlPlaneStatus;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.model.operations.EtcdSnapshotSchedule;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * How well snapshots cover a cluster, for the control plane's condition and the metrics.
 *
 * @param newest when the newest readable snapshot was taken
 * @param late a schedule's snapshot is overdue
 * @param failed the last snapshot of the cluster, or of one of its schedules, failed
 */
public record SnapshotHealth(Optional<Instant> newest, boolean late, boolean failed) {
  /** The name of the watch request that carries it. */
  public static final String WATCH = "snapshots";

  static final String CONDITION = "EtcdSnapshotsCurrent";

  /** Also runs while the cluster is paused, since its snapshots then grow old. */
  public static void report(PlanningScope<KubeadmControlPlane, ?> scope, KnownCluster cluster) {
    List<SnapshotSeries> all =
        cluster.deleting() ? List.of() : SnapshotSeries.all(cluster, scope.snapshot());
    all.stream()
        .flatMap(series -> series.lateAt().stream())
        .filter(scope.now()::isBefore)
        .forEach(scope::wakeAt);
    Optional<SnapshotSeries> late =
        all.stream()
            .filter(series -> series.lateAt().filter(at -> !scope.now().isBefore(at)).isPresent())
            .findFirst();
    Optional<EtcdSnapshot> failed =
        all.stream()
            .flatMap(series -> series.newest(EtcdSnapshots::hasEnded).stream())
            .filter(EtcdSnapshots::hasFailed)
            .findFirst();

    nameSchedules(scope.object(), all);
    KubeadmControlPlaneStatus status = scope.object().getStatus();
    if (!all.isEmpty()) {
      status.conditions =
          Conditions.set(
              status.conditions,
              condition(scope.object(), all, late, failed),
              scope.object().getMetadata().getGeneration(),
              scope.now());
    } else if (Conditions.has(status.conditions, CONDITION)) {
      status.conditions = Conditions.remove(status.conditions, CONDITION);
    }

    List<EtcdSnapshot> ended =
        EtcdSnapshots.of(cluster, scope.snapshot()).stream()
            .filter(EtcdSnapshots::hasEnded)
            .toList();
    if (!all.isEmpty() || !ended.isEmpty()) {
      SnapshotHealth health =
          new SnapshotHealth(
              ended.stream().filter(EtcdSnapshots::isReady).findFirst().map(EtcdSnapshots::time),
              late.isPresent(),
              failed.isPresent() || ended.stream().limit(1).anyMatch(EtcdSnapshots::hasFailed));
      scope.effect(new Effect.Observe(scope.uid(), WATCH, health));
    }
  }

  /** The schedules count their clusters by this annotation. */
  private static void nameSchedules(KubeadmControlPlane controlPlane, List<SnapshotSeries> all) {
    String names =
        all.isEmpty() || ControlPlaneSpecs.externalEtcd(controlPlane)
            ? null
            : all.stream().map(SnapshotSeries::name).collect(Collectors.joining(","));
    if (!Objects.equals(
        names, Metadata.annotations(controlPlane).get(EtcdSnapshotSchedule.IN_FORCE))) {
      Metadata.setAnnotation(controlPlane, EtcdSnapshotSchedule.IN_FORCE, names);
    }
  }

  private static Condition condition(
      KubeadmControlPlane controlPlane,
      List<SnapshotSeries> all,
      Optional<SnapshotSeries> late,
      Optional<EtcdSnapshot> failed) {
    if (ControlPlaneSpecs.externalEtcd(controlPlane)) {
      return Conditions.of(
          CONDITION, false, SnapshotReason.NotSupported.name(), EtcdSnapshots.EXTERNAL_ETCD);
    }
    if (failed.isPresent()) {
      return Conditions.of(
          CONDITION,
          false,
          SnapshotReason.SnapshotFailed.name(),
          EtcdSnapshots.describe(failed.get()));
    }
    Optional<EtcdSnapshot> unreadable =
        all.stream()
            .flatMap(series -> series.newest(EtcdSnapshots::isVerified).stream())
            .filter(EtcdSnapshots::isUnreadable)
            .findFirst();
    if (unreadable.isPresent()) {
      return Conditions.of(
          CONDITION,
          false,
          SnapshotReason.SnapshotUnreadable.name(),
          EtcdSnapshots.describe(unreadable.get()));
    }
    if (late.isPresent()) {
      return Conditions.of(
          CONDITION, false, SnapshotReason.SnapshotLate.name(), describeDelay(late.get()));
    }
    return all.stream().allMatch(series -> series.newest(EtcdSnapshots::isReady).isPresent())
        ? Conditions.of(CONDITION, true, SnapshotReason.SnapshotVerified.name(), "")
        : Conditions.of(
            CONDITION,
            Conditions.UNKNOWN,
            SnapshotReason.WaitingForSnapshot.name(),
            "waiting for the first snapshot");
  }

  private static String describeDelay(SnapshotSeries series) {
    return "EtcdSnapshotSchedule %s has no verified snapshot%s%s"
        .formatted(
            series.name(),
            series
                .newest(EtcdSnapshots::isReady)
                .map(taken -> " since " + EtcdSnapshots.time(taken))
                .orElse(""),
            series
                .newest(taken -> !EtcdSnapshots.hasEnded(taken))
                .map(taken -> "; " + EtcdSnapshots.describe(taken))
                .orElse(""));
  }
}
