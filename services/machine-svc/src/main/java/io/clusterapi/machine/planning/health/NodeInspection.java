package io.clusterapi.machine.planning.health;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.machine.planning.machine.ReusedHosts;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.machine.planning.state.StoredJson;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineHealthCheck;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads the Node in its cluster before a Machine is marked unhealthy. After an outage or a restart,
 * the last published state of the Node may be old. A Machine that has recovered since must not be
 * replaced.
 */
public final class NodeInspection {
  public static final String OPERATION = "inspect-node";

  /** In a request, this field asks for the Node's conditions. In a result, it has them by type. */
  public static final String NODE_CONDITIONS = "nodeConditions";

  /**
   * The result of an inspection counts for this long. If the published state still differs, the
   * Node is read again.
   */
  private static final Duration RESULT_LIFETIME = Duration.ofSeconds(10);

  private final PlanningScope<MachineHealthCheck, HealthCheckMemory> scope;
  private final ExpressionChecks expressions;

  NodeInspection(
      PlanningScope<MachineHealthCheck, HealthCheckMemory> scope, ExpressionChecks expressions) {
    this.scope = scope;
    this.expressions = expressions;
  }

  /**
   * Whether the cluster confirms that the Machine is unhealthy; false while the inspection runs.
   */
  boolean confirms(Machine machine, MachineHealth health) {
    if (ReusedHosts.findSuccessor(machine, scope.snapshot()).isPresent()) {
      // The Node says nothing of this Machine, and an external remediation might reboot it.
      return ReusedHosts.hasLostHost(machine, scope.snapshot())
          && !ExternalRemediation.isConfigured(scope.object());
    }
    String request = request(machine, health);
    String token = ChildNames.token(machine.getMetadata().getUid(), request);
    Operation inspection = scope.operation(OPERATION, token);
    return switch (inspection.progress()) {
      case NOT_BEGUN -> {
        inspection.begin(
            token,
            request,
            Note.of(
                MachineReason.InspectingNode,
                "Machine %s seems unhealthy: %s",
                machine.getMetadata().getName(),
                String.join("; ", health.messages())));
        yield false;
      }
      case UNDER_WAY -> false;
      case SUCCEEDED -> {
        JsonNode result =
            StoredJson.readJson(inspection.state().flatMap(OperationState::result).orElseThrow());
        Instant stale = Instant.parse(result.path("at").asText()).plus(RESULT_LIFETIME);
        if (isConfirmedBy(result, machine, health) && scope.now().isBefore(stale)) {
          yield true;
        }
        repeatAt(inspection, stale);
        yield false;
      }
      case FAILED -> {
        repeatAt(inspection, scope.now());
        yield false;
      }
    };
  }

  private boolean isConfirmedBy(JsonNode result, Machine machine, MachineHealth health) {
    if (!health.byExpression()) {
      return result.path("sick").asBoolean();
    }
    ConditionFacts facts = ConditionFacts.inspected(machine, result.path(NODE_CONDITIONS));
    return !MachineHealth.judge(machine, facts, expressions).messages().isEmpty();
  }

  private void repeatAt(Operation inspection, Instant due) {
    if (scope.now().isBefore(due)) {
      scope.wakeAt(due);
    } else {
      inspection.forget();
      scope.wakeAfter(Duration.ofSeconds(1));
    }
  }

  /** Forgets the inspections of all other Machines. */
  void forgetAllExcept(List<Machine> inspected) {
    Set<String> uids =
        inspected.stream()
            .map(machine -> machine.getMetadata().getUid())
            .collect(Collectors.toSet());
    for (Operation inspection : scope.operations(OPERATION)) {
      String request = inspection.state().orElseThrow().intent().request();
      if (!uids.contains(StoredJson.readJson(request).path("machineUid").asText())) {
        inspection.forget();
      }
    }
  }

  private String request(Machine machine, MachineHealth health) {
    MachineReason reason = health.reason();
    ObjectNode request = Mapper.json().createObjectNode();
    request.put("namespace", machine.getMetadata().getNamespace());
    request.put("cluster", machine.getSpec().clusterName);
    request.put("machineUid", machine.getMetadata().getUid());
    request.put("reason", reason.name());
    request.put(
        "node",
        machine.getStatus() == null || machine.getStatus().nodeRef == null
            ? ""
            : machine.getStatus().nodeRef.name);
    request.put(
        "providerId", machine.getSpec().providerID == null ? "" : machine.getSpec().providerID);
    if (reason == MachineReason.UnhealthyNode) {
      request.set(
          "conditions",
          Mapper.json().valueToTree(scope.object().getSpec().checks.unhealthyNodeConditions));
    }
    if (health.byExpression()) {
      request.put(NODE_CONDITIONS, true);
    }
    return request.toString();
  }
}
