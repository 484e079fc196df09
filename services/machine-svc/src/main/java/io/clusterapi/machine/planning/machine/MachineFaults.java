package io.clusterapi.machine.planning.machine;

import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.ManagedService;
import io.clusterapi.model.conditions.ConditionCause;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Fault;
import io.clusterapi.model.conditions.Stalled;
import io.clusterapi.model.core.Machine;
import io.clusterapi.waiting.ReasonCatalog;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells a broken Machine from a Machine that only waits, for the condition {@link Fault}. */
public final class MachineFaults {
  private static final String INFRASTRUCTURE = "InfrastructureReady";
  private static final String BOOTSTRAP = "BootstrapConfigReady";

  private MachineFaults() {}

  /** The fault of a Machine whose other conditions are up to date. */
  static Optional<Condition> find(Machine machine, MachineSummary summary) {
    if (Objects.isDeleting(machine)) {
      return Optional.empty();
    }
    Optional<Condition> host = unmet(machine, INFRASTRUCTURE);
    Optional<Condition> bootstrap = unmet(machine, BOOTSTRAP);
    return Stream.concat(host.stream().flatMap(sum -> withSteps(sum, summary)), bootstrap.stream())
        .filter(MachineFaults::isFault)
        .findFirst()
        .or(() -> host.filter(sum -> machine.getStatus().nodeRef != null && !isWait(sum)))
        .or(() ->
            unmet(machine, "NodeReady")
                .filter(MachineFaults::isFault)
                .filter(_ -> summary.node().filter(MachineFaults::isUnreported).isEmpty()))
        .or(() -> unmet(machine, "HealthCheckSucceeded"))
        .map(cause -> Fault.of(cause.getReason(), cause.getMessage()))
        .or(() -> findVersionMismatch(machine))
        .or(() ->
            host.filter(_ -> MachineConditions.isHostUnserved(machine, summary))
                .or(() ->
                    bootstrap.filter(_ -> MachineConditions.isBootstrapUnserved(machine, summary)))
                .map(cause -> Fault.of(Fault.KIND_NOT_SERVED, cause.getMessage())));
  }

  /** Waiting changes a kubelet's version only where an extension or a cloud upgrades in place. */
  private static Optional<Condition> findVersionMismatch(Machine machine) {
    return unmet(machine, "UpToDate")
        .filter(_ ->
            ConditionCause.find(
                    machine.getStatus().conditions,
                    "UpToDate",
                    ConditionCause.Code.KubeletVersionDiffers)
                .isPresent())
        .filter(_ -> ManagedService.findBooting(machine.getSpec().infrastructureRef.kind).isEmpty())
        .map(_ ->
            Fault.of(
                Fault.VERSION_MISMATCH,
                "The Machine's image has kubelet %s, but spec.version is %s"
                    .formatted(
                        machine.getStatus().nodeInfo.getKubeletVersion(),
                        machine.getSpec().version)));
  }

  /** Whether the Machine's fault is a refusal of its host as it is declared. */
  static Optional<Condition> findStall(Machine machine, MachineSummary summary) {
    return unmet(machine, Fault.TYPE)
        .filter(fault ->
            fault.getReason().equals("NotSupported")
                || summary.host().stream()
                    .flatMap(host -> host.getConditions().stream())
                    .anyMatch(step ->
                        step.getType().equals(Stalled.TYPE)
                            && step.getStatus() == ConditionStatus.TRUE))
        .map(_ -> Stalled.of(Stalled.MACHINE_REFUSED, ""));
  }

  public static Optional<Condition> stallAmong(Machines machines) {
    return Stalled.ofMachines(
        machines
            .where(machine -> Conditions.has(machine.conditions(), Stalled.TYPE))
            .sources()
            .stream());
  }

  public static Optional<Condition> among(Machines machines) {
    return Fault.ofMachines(
        machines
            .where(machine -> Conditions.has(machine.conditions(), Fault.TYPE))
            .sources()
            .stream());
  }

  /** A host's Ready may have only the reason NotReady. Its other conditions then tell the cause. */
  private static Stream<Condition> withSteps(Condition sum, MachineSummary summary) {
    return Stream.concat(
        Stream.of(sum),
        summary.host().stream()
            .flatMap(host -> host.getConditions().stream())
            .map(step -> MachineConditions.mirror(step.getType(), step))
            .filter(step -> !step.getStatus().equals(Conditions.TRUE)));
  }

  /** A new Node may lack the condition Ready. The workload client then gives it this reason. */
  private static boolean isUnreported(NodeObserved node) {
    return node.getReadyReason().equals("NotReported");
  }

  /** A new Node may join before its host is behind the load balancer or in the DNS. */
  private static boolean isWait(Condition host) {
    return host.getReason().startsWith("Waiting") || host.getReason().endsWith("Pending");
  }

  public static boolean isFault(Condition condition) {
    return ReasonCatalog.isFault(condition.getStatus(), condition.getReason());
  }

  private static Optional<Condition> unmet(Machine machine, String type) {
    return Conditions.get(MachineConditions.conditions(machine), type)
        .filter(condition -> !condition.getStatus().equals(Conditions.TRUE));
  }
}
