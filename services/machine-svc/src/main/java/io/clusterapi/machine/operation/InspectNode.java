package io.clusterapi.machine.operation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.machine.planning.health.NodeInspection;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.model.Mapper;
import io.clusterapi.workload.node.NodeObservation;
import io.clusterapi.workload.node.Nodes;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the Node of a Machine that seems unhealthy, in the cluster itself. Changes nothing. */
@ApplicationScoped
class InspectNode implements OperationHandler {
  private final WorkloadAccess workload;

  InspectNode(WorkloadAccess workload) {
    this.workload = workload;
  }

  @Override
  public String type() {
    return NodeInspection.OPERATION;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    return workload.visit(
        attempt,
        (connection, request) ->
            OperationResult.ofExpiring(
                result(request, findNode(request, connection.nodes()), Instant.now()).toString()));
  }

  static ObjectNode result(JsonNode request, Optional<NodeObservation> node, Instant now) {
    ObjectNode result = Mapper.json().createObjectNode();
    result.put("sick", isUnhealthy(request, node, now)).put("at", now.toString());
    if (request.has(NodeInspection.NODE_CONDITIONS) && node.isPresent()) {
      ObjectNode conditions = result.putObject(NodeInspection.NODE_CONDITIONS);
      new TreeMap<>(node.get().conditions())
          .forEach((type, condition) ->
              conditions
                  .putObject(type)
                  .put("status", condition.status())
                  .put("reason", condition.reason())
                  .put("since", condition.since()));
    }
    return result;
  }

  private static Optional<NodeObservation> findNode(JsonNode request, Nodes nodes) {
    String name = request.path("node").asText();
    String providerId = request.path("providerId").asText();
    if (!name.isEmpty()) {
      return nodes.get(name);
    }
    return providerId.isEmpty()
        ? Optional.empty()
        : nodes.list().stream().filter(node -> node.providerId().equals(providerId)).findFirst();
  }

  static boolean isUnhealthy(JsonNode request, Optional<NodeObservation> node, Instant now) {
    return switch (MachineReason.valueOf(request.path("reason").asText())) {
      case NodeDeleted, NodeStartupTimeout -> node.isEmpty();
      case UnhealthyNode -> node.isEmpty() || matchesRule(request, node.get(), now);
      default -> true; // the reason does not concern the Node
    };
  }

  private static boolean matchesRule(JsonNode request, NodeObservation node, Instant now) {
    for (JsonNode rule : request.path("conditions")) {
      NodeObservation.Condition condition = node.conditions().get(rule.path("type").asText());
      if (condition != null
          && condition.status().equals(rule.path("status").asText())
          && (condition.since().isEmpty()
              || !now.isBefore(
                  Instant.parse(condition.since())
                      .plusSeconds(rule.path("timeoutSeconds").asLong())))) {
        return true;
      }
    }
    return false;
  }
}
