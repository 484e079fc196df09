package io.clusterapi.topology.plan;

import io.clusterapi.topology.extension.Hook;
import io.clusterapi.topology.extension.HookCall;
import io.clusterapi.topology.extension.PendingHooks;
import io.clusterapi.topology.plan.UpgradeSteps.ControlPlaneState;
import io.clusterapi.topology.plan.UpgradeSteps.WorkersState;
import java.util.Comparator;
import java.util.Optional;

/**
 * Finds the life-cycle hook that must pass before an upgrade goes on.
 *
 * @param steps the steps that the upgrade would take without hooks
 */
record UpgradeHooks(PendingHooks pending, UpgradePlanner facts, UpgradeSteps steps) {

  Optional<HookCall> findDue() {
    ControlPlaneState state = steps.controlPlane().state();
    boolean starts = state == ControlPlaneState.STARTING_STEP;
    boolean busy = starts ? pending.allowsStep(steps.controlPlane().version()) : state.isMoving();
    if (busy || !facts.controlPlane().initialized()) {
      return Optional.empty();
    }
    String running = facts.controlPlane().version();
    if (pending.has(Hook.AfterControlPlaneUpgrade)) {
      return call(Hook.AfterControlPlaneUpgrade, "", running);
    }
    Optional<String> workersStep =
        steps.workers().values().stream()
            .filter(step -> step.state() == WorkersState.STARTING_STEP)
            .map(UpgradeSteps.Step::version)
            .findFirst();
    if ((starts || workersStep.isPresent()) && !pending.has(Hook.AfterClusterUpgrade)) {
      return call(
          Hook.BeforeClusterUpgrade,
          running.equals(facts.target()) ? oldestWorkers() : running,
          facts.target());
    }
    if (workersStep.isPresent()) {
      // Upstream enters both hooks of the workers in advance.
      return pending.has(Hook.AfterWorkersUpgrade) && !pending.has(Hook.BeforeWorkersUpgrade)
          ? Optional.empty()
          : call(Hook.BeforeWorkersUpgrade, oldestWorkers(), workersStep.get());
    }
    if (pending.has(Hook.AfterWorkersUpgrade) && (starts || workersHave(running))) {
      return call(Hook.AfterWorkersUpgrade, "", running);
    }
    if (starts) {
      return call(Hook.BeforeControlPlaneUpgrade, running, steps.controlPlane().version());
    }
    return pending.has(Hook.AfterClusterUpgrade) && steps.reason().isEmpty()
        ? call(Hook.AfterClusterUpgrade, "", running)
        : Optional.empty();
  }

  private Optional<HookCall> call(Hook hook, String from, String to) {
    return Optional.of(
        new HookCall(hook, from, to, steps.plans().controlPlane(), steps.plans().workers()));
  }

  private String oldestWorkers() {
    return facts.workers().stream()
        .filter(WorkersFacts::exists)
        .map(WorkersFacts::version)
        .min(Comparator.comparing(UpgradeVersions::parse))
        .orElseThrow();
  }

  private boolean workersHave(String version) {
    return facts.workers().stream()
        .filter(WorkersFacts::exists)
        .allMatch(entry -> !entry.upgrading() && entry.version().equals(version));
  }
}
