package io.clusterapi.machine.planning.deployment;

import io.clusterapi.loop.plan.InPlaceUpdater;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.machine.planning.set.TemplateCheck;
import io.clusterapi.machine.planning.state.Deployments;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineSet;
import java.util.List;
import java.util.Optional;

/** How many Machines a rollout may delete before their replacements are available. */
final class UnavailableLimit {
  private UnavailableLimit() {}

  /**
   * maxUnavailable, or zero until the templates of the new Machines are found.
   *
   * @param target the set to which Machines may move
   */
  static int plan(
      MachineDeployment deployment,
      Optional<MachineSet> target,
      List<MachineSet> sets,
      PlanningScope<MachineDeployment, Void> scope) {
    int declared = RolloutPlanner.maxUnavailable(deployment, Deployments.replicas(deployment));
    if (declared == 0
        || target.isEmpty()
        || sets.size() == 1
        || Deployments.isOnDelete(deployment)) {
      TemplateCheck.cancel(scope);
      return declared;
    }
    String occasion = target.get().getMetadata().getName();
    return TemplateCheck.passes(target.get(), occasion, MachineReason.TemplateChanged, scope)
        ? declared
        : 0;
  }

  /**
   * An update in place waits for the first answer. With a limit of zero it would add an instance.
   */
  static boolean isAwaited(int limit, PlanningScope<MachineDeployment, Void> scope) {
    return limit
            < RolloutPlanner.maxUnavailable(scope.object(), Deployments.replicas(scope.object()))
        && InPlaceUpdater.exists(scope.snapshot())
        && TemplateCheck.findProblem(scope).isEmpty();
  }
}
