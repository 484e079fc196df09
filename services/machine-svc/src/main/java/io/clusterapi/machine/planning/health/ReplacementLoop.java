package io.clusterapi.machine.planning.health;

import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.machine.planning.machine.Machines;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Replacements;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineHealthCheck;
import io.clusterapi.model.core.MachineHealthCheckStatus;
import io.clusterapi.topology.health.HealthExpression.Interest;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * Reports that the replacements of unhealthy Machines fail too. No Machine can tell that, because
 * each is new. The repairs continue.
 */
record ReplacementLoop(PlanningScope<MachineHealthCheck, HealthCheckMemory> scope) {
  /**
   * @param passed the targets that this plan has checked, and found healthy
   * @param failed those that it has found unhealthy
   * @param improved whether more targets are healthy than before
   */
  void plan(Machines targets, List<Machine> passed, List<Machine> failed, boolean improved) {
    MachineHealthCheckStatus status = scope.object().getStatus();
    List<Machine> staying = failed.stream().filter(one -> !Objects.isDeleting(one)).toList();
    boolean suspected =
        Conditions.has(status.conditions, Replacements.TYPE)
            || staying.stream().anyMatch(this::isReplacement);
    // Release 0.7 and a move keep the condition, but not always the memory.
    if (passed.stream().anyMatch(this::isReplacement)
        || (suspected && scope.memory().failingSince() == 0)
        || ((suspected || improved) && hasSettledReplacement(targets))) {
      status.conditions = Conditions.remove(status.conditions, Replacements.TYPE);
      remember(0);
    } else if (suspected) {
      String message =
          "The replacements for unhealthy Machines are also failing: no new Machine has passed the"
              + " health check since "
              + Instant.ofEpochMilli(scope.memory().failingSince());
      status.conditions =
          Conditions.set(
              status.conditions,
              Conditions.of(Replacements.TYPE, false, Replacements.FAILED, message),
              scope.object().getMetadata().getGeneration(),
              scope.now());
    }
    if (scope.memory().failingSince() == 0 && !staying.isEmpty()) {
      remember(scope.now().truncatedTo(ChronoUnit.SECONDS).toEpochMilli());
    }
  }

  /** Another check may have found it healthy first, so that this check has never looked at it. */
  private boolean hasSettledReplacement(Machines targets) {
    List<Interest> signs = MachineHealth.signsOfRules(scope.object().getSpec());
    return scope.memory().failingSince() != 0
        && targets.where(machine -> MachineHealth.isSettled(machine, signs)).list().stream()
            .anyMatch(this::isReplacement);
  }

  private boolean isReplacement(Machine machine) {
    long since = scope.memory().failingSince();
    return since != 0
        && Instant.parse(machine.getMetadata().getCreationTimestamp()).toEpochMilli() >= since;
  }

  private void remember(long failingSince) {
    scope.remember(new HealthCheckMemory(scope.memory().initializedAt(), failingSince));
  }
}
