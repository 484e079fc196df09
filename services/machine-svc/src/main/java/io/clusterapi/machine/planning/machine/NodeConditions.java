package io.clusterapi.machine.planning.machine;

import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.machine.planning.state.ClusterSummary;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Machine;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Computes the conditions NodeReady and NodeHealthy of a Machine. */
final class NodeConditions {
  private static final String PROVIDER_ID_HINT =
      "a Node's spec.providerID is set by the cluster's cloud controller manager, or by the"
          + " kubelet's --provider-id";

  /** The last state of a Node counts for this long after the link to its cluster broke. */
  private static final Duration REMOTE_GRACE = Duration.ofMinutes(5);

  /** A Node normally registers within this time after its host is ready. */
  private static final Duration NODE_GRACE = Duration.ofSeconds(30);

  private static final List<String> PRESSURES =
      List.of("MemoryPressure", "DiskPressure", "PIDPressure");

  private final Machine machine;
  private final MachineSummary summary;
  private final ResourcePlan.Builder<Machine> plan;

  NodeConditions(Machine machine, MachineSummary summary, ResourcePlan.Builder<Machine> plan) {
    this.machine = machine;
    this.summary = summary;
    this.plan = plan;
  }

  /** The conditions to set; empty if the stored conditions must stay. */
  List<Condition> compute(Optional<ClusterSummary> cluster) {
    if (machine.getStatus().nodeRef == null) {
      return withoutNode(cluster);
    }
    Optional<WorkloadObserved> down =
        summary.workload().filter(workload -> !workload.getConnected());
    if (down.isPresent()) {
      Instant last = down.get().getLastProbeSuccess();
      Instant deadline = last == null ? Instant.EPOCH : last.plus(REMOTE_GRACE);
      if (!summary.now().isBefore(deadline)) {
        return bothConditions(
            Conditions.UNKNOWN,
            MachineReason.ConnectionDown,
            last == null
                ? "Remote connection not established yet"
                : "Last successful probe at " + last);
      }
      plan.wakeAt(deadline);
    }
    if (summary.node().isPresent()) {
      return List.of(healthyCondition(summary.node().get()), readyCondition(summary.node().get()));
    }
    if (summary.nodeTaken()) {
      return bothConditions(
          Conditions.FALSE,
          MachineReason.NodeDeleted,
          "Node "
              + machine.getStatus().nodeRef.name
              + " belongs to another Machine, which has reused this Machine's instance or name"
              + (Objects.isDeleting(machine) ? "" : ". Delete this Machine; the Node stays"));
    }
    // While the Node cannot be read, it is unknown whether the Node is gone.
    return down.isPresent() && Conditions.has(machine.getStatus().conditions, "NodeHealthy")
        ? List.of()
        : bothConditions(
            Conditions.FALSE,
            MachineReason.NodeDeleted,
            "Node "
                + machine.getStatus().nodeRef.name
                + " has been deleted"
                + (Objects.isDeleting(machine) ? "" : " while the Machine still exists"));
  }

  private List<Condition> withoutNode(Optional<ClusterSummary> cluster) {
    if (Objects.isDeleting(machine)) {
      return bothConditions(
          Conditions.UNKNOWN, MachineReason.NodeDoesNotExist, "Node does not exist");
    }
    return bothConditions(Conditions.UNKNOWN, MachineReason.InspectionFailed, waitingFor(cluster));
  }

  private String waitingFor(Optional<ClusterSummary> cluster) {
    if (!cluster.map(ClusterSummary::infrastructureProvisioned).orElse(false)) {
      return "Waiting for Cluster status.initialization.infrastructureProvisioned to be true";
    }
    if (machine.getSpec().providerID == null) {
      return "Waiting for "
          + machine.getSpec().infrastructureRef.kind
          + " to report spec.providerID";
    }
    if (!cluster.map(ClusterSummary::controlPlaneInitialized).orElse(false)) {
      return "Waiting for Cluster control plane to be initialized";
    }
    return "Waiting for a Node with spec.providerID "
        + machine.getSpec().providerID
        + " to exist"
        + providerIdHint();
  }

  /**
   * Names the missing cloud controller manager: some templates leave it to their users, who get no
   * other sign of it. The message only appears once a Node has had time to come. It is updated
   * after 30 s, 1 min, 2 min and so on, not at each change of a Node: otherwise 500 new machines
   * would cause 500 plans each.
   */
  private String providerIdHint() {
    Optional<Instant> since =
        Conditions.lastTransition(machine.getStatus().conditions, "InfrastructureReady");
    if (since.isEmpty()) {
      return "";
    }
    Duration next = NODE_GRACE;
    while (!summary.now().isBefore(since.get().plus(next))) {
      next = next.multipliedBy(2);
    }
    plan.wakeAt(since.get().plus(next));
    if (next.equals(NODE_GRACE)) {
      return "";
    }
    return switch (summary.nodesWithoutProvider()) {
      case 0 -> "";
      case 1 -> "; 1 Node has no providerID: " + PROVIDER_ID_HINT;
      default ->
          "; %d Nodes have no providerID: %s"
              .formatted(summary.nodesWithoutProvider(), PROVIDER_ID_HINT);
    };
  }

  private static Condition readyCondition(NodeObserved node) {
    MachineReason reason =
        switch (node.getReady()) {
          case TRUE -> MachineReason.NodeReady;
          case FALSE -> MachineReason.NodeNotReady;
          case UNKNOWN -> MachineReason.NodeReadyUnknown;
        };
    return Conditions.of(
        "NodeReady",
        MachineConditions.status(node.getReady()),
        reason.name(),
        node.getReady() == ConditionStatus.TRUE ? "" : "* Node.Ready: " + readyMessage(node));
  }

  private static Condition healthyCondition(NodeObserved node) {
    List<String> problems = new ArrayList<>();
    boolean bad = node.getReady() == ConditionStatus.FALSE;
    if (node.getReady() != ConditionStatus.TRUE) {
      problems.add("* Node.Ready: " + readyMessage(node));
    }
    for (String pressure : PRESSURES) {
      String status = node.getConditions().getOrDefault(pressure, Conditions.FALSE);
      if (!status.equals(Conditions.FALSE)) {
        problems.add("* Node." + pressure + ": Condition is " + status);
        bad |= status.equals(Conditions.TRUE);
      }
    }
    if (problems.isEmpty()) {
      return Conditions.of("NodeHealthy", true, MachineReason.NodeHealthy.name(), "");
    }
    return Conditions.of(
        "NodeHealthy",
        bad ? Conditions.FALSE : Conditions.UNKNOWN,
        (bad ? MachineReason.NodeNotHealthy : MachineReason.NodeHealthyUnknown).name(),
        String.join("\n", problems));
  }

  private static String readyMessage(NodeObserved node) {
    return node.getReadyMessage().isEmpty()
        ? "Condition is " + MachineConditions.status(node.getReady())
        : node.getReadyMessage();
  }

  private static List<Condition> bothConditions(
      String status, MachineReason reason, String message) {
    return List.of(
        Conditions.of("NodeHealthy", status, reason.name(), message),
        Conditions.of("NodeReady", status, reason.name(), message));
  }
}
