package io.clusterapi.controlplane.planning.members;

import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.controlplane.planning.machines.MachineHealth;
import io.clusterapi.controlplane.planning.machines.ReplacementGate;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.RenewalFailure;
import io.clusterapi.model.conditions.Conditions;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/** Notices that a certificate renewal cannot start its Machine, so that a correction may pass. */
public final class FailedRenewal {
  /** A throttled call must not let a held edit through. */
  private static final Duration GRACE = Duration.ofMinutes(5);

  private FailedRenewal() {}

  public static void plan(ControlPlaneScope scope) {
    ReplacementGate gate = scope.replacementGate();
    RenewalFailure failure = gate.findRenewalFailure().orElse(null);
    if (gate.isRenewing() && (failure == null || !failure.lasting()) && isFailing(scope)) {
      long now = scope.now().toEpochMilli();
      // A later time means that the clock was set back.
      long since = failure == null ? now : Math.min(now, failure.since());
      Instant end = Instant.ofEpochMilli(since).plus(GRACE);
      boolean lasting = !scope.now().isBefore(end);
      failure = new RenewalFailure(since, gate.newestMember(), lasting);
      // The gate of this plan has read the old memory.
      scope.wakeAt(lasting ? scope.now() : end);
    }
    if (!Objects.equals(failure, scope.memory().renewalFailure())) {
      scope.remember(scope.memory().withRenewalFailure(failure));
    }
  }

  /** Without surge, no Machine is requested before the provider has found what it needs. */
  private static boolean isFailing(ControlPlaneScope scope) {
    return scope.machines().stream().anyMatch(FailedRenewal::cannotJoin)
        || scope.operations(SuccessorCheck.AWAIT).stream()
            .anyMatch(check -> check.problem().isPresent());
  }

  private static boolean cannotJoin(ControlPlaneMachine machine) {
    return !machine.pending()
        && machine.nodeName().isEmpty()
        && ((!machine.deleting() && SupersededMachines.hasFailed(machine))
            || Conditions.isFalse(MachineHealth.conditions(machine), "HealthCheckSucceeded"));
  }
}
