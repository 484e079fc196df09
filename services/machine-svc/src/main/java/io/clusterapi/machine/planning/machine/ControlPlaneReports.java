package io.clusterapi.machine.planning.machine;

import io.clusterapi.events.ControlPlaneMachinesObserved;
import io.clusterapi.events.MachineReport;
import io.clusterapi.events.ReportedCondition;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Machine;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Optional;

/** Copies the reports of a control plane into the conditions of its Machines. */
final class ControlPlaneReports {
  private static final String SUCCEEDED = "HealthCheckSucceeded";
  private static final String OWNER_REMEDIATED = "OwnerRemediated";

  private ControlPlaneReports() {}

  /** The control plane's report on a Machine. */
  static Optional<MachineReport> of(Machine machine, ClusterSnapshot snapshot) {
    return snapshot.views(ControlPlaneMachinesObserved.class).stream()
        .flatMap(observed -> observed.getMachines().stream())
        .filter(report -> report.getUid().equals(machine.getMetadata().getUid()))
        .findFirst();
  }

  static boolean mentions(ControlPlaneMachinesObserved observed, Machine machine) {
    return observed.getMachines().stream()
        .anyMatch(report -> report.getUid().equals(machine.getMetadata().getUid()));
  }

  static void apply(MachineScope scope) {
    Machine machine = scope.object();
    List<Condition> conditions = MachineConditions.conditions(machine);
    boolean isMarked =
        Conditions.isFalse(conditions, SUCCEEDED)
            && Conditions.isFalse(conditions, OWNER_REMEDIATED);
    Optional<MachineReport> report = of(machine, scope.snapshot());
    if (report.isEmpty()) {
      return;
    }
    if (Conditions.isTrue(conditions, SUCCEEDED) && !Objects.isDeleting(machine)) {
      conditions = Conditions.remove(conditions, OWNER_REMEDIATED);
    }
    for (ReportedCondition reported : report.get().getConditions()) {
      if (reported.getType().equals(MemberDeletionGuard.DELETING)) {
        continue;
      }
      // Only a health check begins a remediation. The report may be older than the end of that
      // remediation.
      if (isMarked || !reported.getType().equals(OWNER_REMEDIATED)) {
        conditions =
            Conditions.set(
                conditions,
                Conditions.of(
                    reported.getType(),
                    MachineConditions.status(reported.getStatus()),
                    reported.getReason(),
                    reported.getMessage()),
                machine.getMetadata().getGeneration(),
                scope.now());
      }
    }
    machine.getStatus().conditions = conditions;
    machine.getStatus().certificatesExpiryDate =
        Optional.of(report.get().getCertificatesExpiry())
            .filter(expiry -> !expiry.isEmpty())
            .orElse(null);
  }
}
