package io.clusterapi.machine.planning.health;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.machine.planning.machine.MachineConditions;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Machine;
import io.clusterapi.topology.health.ConditionQuery.Subject;
import java.time.Instant;
import java.util.Optional;

/**
 * The conditions of a Machine and of its Node, as expressions see them.
 *
 * @param node empty if the Machine has no Node
 */
record ConditionFacts(ByType machine, Optional<ByType> node) {
  /** A Machine and a Node without any condition. */
  static final ConditionFacts NONE =
      new ConditionFacts(_ -> Optional.empty(), Optional.of(_ -> Optional.empty()));

  /** An empty reason or time is unknown. */
  record Fact(String status, Optional<String> reason, Optional<Instant> since) {}

  interface ByType {
    Optional<Fact> find(String type);
  }

  static ConditionFacts of(Machine machine, Optional<NodeObserved> node) {
    return new ConditionFacts(ofMachine(machine), node.map(ConditionFacts::ofNode));
  }

  /**
   * @param conditions the Node's conditions in the result of an inspection; missing without a Node
   */
  static ConditionFacts inspected(Machine machine, JsonNode conditions) {
    ByType node =
        type ->
            Optional.ofNullable(conditions.get(type))
                .map(found ->
                    new Fact(
                        found.path("status").asText(),
                        Optional.of(found.path("reason").asText()),
                        parse(found.path("since").asText())));
    return new ConditionFacts(
        ofMachine(machine), Optional.of(node).filter(_ -> conditions.isObject()));
  }

  Optional<Fact> find(Subject subject, String type) {
    return subject == Subject.MACHINE ? machine.find(type) : node.flatMap(one -> one.find(type));
  }

  /** The facts as they would be if the Machine had always been healthy. */
  ConditionFacts withoutMark(Instant created) {
    return new ConditionFacts(
        type ->
            switch (type) {
              case "HealthCheckSucceeded", "Ready", "Available" ->
                  Optional.of(new Fact(Conditions.TRUE, Optional.of(type), Optional.of(created)));
              case "OwnerRemediated", ExternalRemediation.CONDITION -> Optional.empty();
              default -> machine.find(type);
            },
        node);
  }

  private static ByType ofMachine(Machine machine) {
    return type ->
        Conditions.get(MachineConditions.conditions(machine), type)
            .map(found ->
                new Fact(
                    found.getStatus(),
                    Optional.ofNullable(found.getReason()),
                    parse(found.getLastTransitionTime())));
  }

  private static ByType ofNode(NodeObserved node) {
    return type ->
        Optional.of(MachineHealth.status(node, type))
            .filter(status -> !status.isEmpty())
            .map(status ->
                new Fact(
                    status,
                    type.equals("Ready")
                        ? Optional.of(node.getReadyReason())
                        : Optional.ofNullable(node.getConditionReasons())
                            .map(reasons -> reasons.getOrDefault(type, "")),
                    Optional.ofNullable(node.getConditionsSince().get(type))));
  }

  private static Optional<Instant> parse(String time) {
    return Optional.ofNullable(time).filter(text -> !text.isEmpty()).map(Instant::parse);
  }
}
