package io.clusterapi.controlplane.planning.snapshot;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.operations.EtcdSnapshotSchedule;
import io.clusterapi.model.operations.EtcdSnapshotScheduleStatus;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.operations.SnapshotStore;
import io.clusterapi.safety.Coverage;

/**
 * Reports whether a schedule's store can be used, and how many Clusters it covers. Each control
 * plane runs the schedule for its own cluster: see {@link SnapshotSchedules}.
 */
public final class SnapshotScheduleController implements Controller<EtcdSnapshotSchedule> {
  @Override
  public Class<EtcdSnapshotSchedule> type() {
    return EtcdSnapshotSchedule.class;
  }

  @Override
  public boolean isAffectedBy(EtcdSnapshotSchedule schedule, Object change) {
    return change instanceof SnapshotStore
        || ScheduledControlPlanes.of(schedule).isAnsweredBy(change);
  }

  @Override
  public ResourcePlan<EtcdSnapshotSchedule> plan(
      EtcdSnapshotSchedule schedule, ClusterSnapshot snapshot) {
    if (schedule.getStatus() == null) {
      schedule.setStatus(new EtcdSnapshotScheduleStatus());
    }
    String name = schedule.getSpec().storeName;
    snapshot
        .sharedNamed(SnapshotStore.class, name)
        .map(store -> Progress.of(store.getStatus()))
        .map(store ->
            store.isReady()
                ? Progress.ready(
                    SnapshotReason.Scheduled.name(),
                    "each selected KubeadmControlPlane reports the condition "
                        + SnapshotHealth.CONDITION)
                : store)
        .orElseGet(() -> EtcdSnapshots.storeMissing(name))
        .writeTo(schedule.getStatus(), schedule, snapshot.now());
    ResourcePlan.Builder<EtcdSnapshotSchedule> plan = ResourcePlan.of(schedule);
    ScheduledControlPlanes.of(schedule)
        .ask(plan, snapshot)
        .map(count -> Coverage.of(schedule, count))
        .ifPresent(coverage -> coverage.writeTo(schedule.getStatus(), schedule, snapshot.now()));
    return plan.build();
  }
}
