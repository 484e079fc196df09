package io.clusterapi.cluster.planning.check;

import io.clusterapi.cluster.planning.rollout.SelectedClusters;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.operations.WorkloadCheck;
import io.clusterapi.model.operations.WorkloadCheckStatus;
import io.clusterapi.rollout.Clearance;
import io.clusterapi.safety.Coverage;

/** Reports how many Clusters a WorkloadCheck covers. Each Cluster evaluates it by itself. */
public final class WorkloadCheckController implements Controller<WorkloadCheck> {
  @Override
  public Class<WorkloadCheck> type() {
    return WorkloadCheck.class;
  }

  @Override
  public boolean isAffectedBy(WorkloadCheck check, Object change) {
    return selected(check).isAnsweredBy(change);
  }

  /** Ready ignores the results, or a GitOps tool could not apply the fix for a failing workload. */
  @Override
  public ResourcePlan<WorkloadCheck> plan(WorkloadCheck check, ClusterSnapshot snapshot) {
    ResourcePlan.Builder<WorkloadCheck> plan = ResourcePlan.of(check);
    if (check.getStatus() == null) {
      check.setStatus(new WorkloadCheckStatus());
    }
    WorkloadCheckStatus status = check.getStatus();
    Progress.ready(
            CheckReason.CheckInEffect.name(),
            "each selected Cluster reports the result in its condition " + Clearance.CONDITION)
        .writeTo(status, check, snapshot.now());
    selected(check)
        .ask(plan, snapshot)
        .map(count -> Coverage.of(check.getSpec().clusterSelector, count))
        .ifPresent(coverage -> coverage.writeTo(status, check, snapshot.now()));
    return plan.build();
  }

  private static SelectedClusters selected(WorkloadCheck check) {
    return new SelectedClusters(
        check.getMetadata().getNamespace(), check.getSpec().clusterSelector);
  }
}
