package io.clusterapi.controlplane.planning.members;

import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.MachineConfigs;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.controlplane.planning.machines.MachineHealth;
import io.clusterapi.controlplane.planning.machines.MachineRequests;
import io.clusterapi.controlplane.planning.machines.RemediationData;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Fault;
import io.clusterapi.planning.Note;
import io.clusterapi.waiting.Cause;
import io.clusterapi.waiting.ReasonCatalog;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds and deletes the Machines that never joined, and whose spec has been corrected since. */
public final class SupersededMachines {
  /** From the start of its instance. It is the default of a health check's nodeStartupTimeout. */
  private static final Duration JOIN_LIMIT = Duration.ofMinutes(10);

  private SupersededMachines() {}

  public static Stream<ControlPlaneMachine> find(ControlPlaneScope scope) {
    return scope.machines().stream()
        .filter(
            machine -> !machine.pending() && !machine.deleting() && machine.nodeName().isEmpty())
        .filter(scope.replacementGate()::isSuperseded);
  }

  /**
   * Deletes one that has failed or is overdue. {@link Scaling} creates the next when its instance
   * is gone.
   *
   * @return whether it deleted one
   */
  static boolean deleteFailed(ControlPlaneScope scope) {
    boolean hasData = scope.initialized() || scope.cluster().initialized();
    // Until some Machine has a Node, any of them may hold the only copy of etcd.
    if (hasData && scope.machines().stream().allMatch(machine -> machine.nodeName().isEmpty())) {
      return false;
    }
    Optional<ControlPlaneMachine> failed =
        find(scope).filter(machine -> hasFailed(machine) || isOverdue(machine, scope)).findFirst();
    if (failed.isEmpty()) {
      return false;
    }
    if (!hasData) {
      // As in a remediation, an init that succeeds at the last moment must not count.
      Metadata.setAnnotation(
          scope.object(),
          Labels.REMEDIATION_IN_PROGRESS,
          new RemediationData(failed.get().name(), scope.now(), 0).annotation());
    }
    MachineRequests.delete(
        failed.get(),
        new Note(
            ControlPlaneReason.RollingOut,
            "the Machine could not start, and the control plane's spec has changed since the Machine was created"),
        scope);
    return true;
  }

  /**
   * A kubelet may register without a providerID, or never, and nothing reports that as a failure.
   * The missing Node is evidence only while another Machine is seen to serve.
   */
  private static boolean isOverdue(ControlPlaneMachine machine, ControlPlaneScope scope) {
    if (!scope.connected() || scope.machines().stream().noneMatch(scope::serves)) {
      return false;
    }
    Optional<Instant> deadline =
        machine.observed().stream()
            .flatMap(seen -> seen.getConditions().stream())
            .filter(condition -> condition.getType().equals("InfrastructureReady"))
            .filter(ready -> ready.getStatus() == ConditionStatus.TRUE)
            .map(ready -> ready.getLastTransitionTime().plus(JOIN_LIMIT))
            .findFirst();
    deadline.filter(scope.now()::isBefore).ifPresent(scope::wakeAt);
    return deadline.filter(at -> !scope.now().isBefore(at)).isPresent();
  }

  static boolean hasFailed(ControlPlaneMachine machine) {
    String fault = Conditions.reason(MachineHealth.conditions(machine), Fault.TYPE);
    if (!machine.awaitsHost()) {
      return machine.hostIsGone() || ReasonCatalog.causeOf(fault) == Cause.BootstrapFailed;
    }
    return (!fault.isEmpty() && !fault.equals(Fault.KIND_NOT_SERVED))
        || machine.config().filter(config -> !MachineConfigs.hasData(config)).isPresent()
        || machine.observed().stream()
            .flatMap(seen -> seen.getConditions().stream())
            .anyMatch(
                condition -> ReasonCatalog.causeOf(condition.getReason()) == Cause.ObjectMissing);
  }
}
