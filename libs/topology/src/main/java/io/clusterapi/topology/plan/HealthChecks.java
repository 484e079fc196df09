package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import java.util.Optional;

/** Chooses the health check of a group of Machines. The topology overrides the class. */
final class HealthChecks {
  private HealthChecks() {}

  /**
   * @param fromTopology {@code healthCheck} of the topology; may be null
   * @param fromClass {@code healthCheck} of the class; may be null
   * @return the checks and the remediation of a MachineHealthCheck
   */
  static Optional<ObjectNode> choose(Object fromTopology, Object fromClass, String path) {
    ObjectNode topology = tree(fromTopology);
    ObjectNode ofTopology = contents(topology);
    ObjectNode ofClass = contents(tree(fromClass));
    JsonNode enabled = topology.path("enabled");
    ObjectNode check = ofTopology.isEmpty() ? ofClass : ofTopology;
    if (enabled.isBoolean() && !enabled.asBoolean()) {
      return Optional.empty();
    }
    if (check.isEmpty() && enabled.asBoolean()) {
      throw new TopologyFailure(
          path + ".enabled: no health check is defined; set checks here or in the ClusterClass");
    }
    return check.isEmpty() ? Optional.empty() : Optional.of(check);
  }

  private static ObjectNode tree(Object value) {
    return value == null ? JsonNodeFactory.instance.objectNode() : Mapper.valueToTree(value);
  }

  /** Leaves out maxInFlight, which belongs to the MachineDeployment. */
  private static ObjectNode contents(ObjectNode healthCheck) {
    ObjectNode contents = healthCheck.deepCopy();
    contents.retain("checks", "remediation");
    if (contents.path("remediation") instanceof ObjectNode remediation) {
      remediation.remove("maxInFlight");
      if (remediation.isEmpty()) {
        contents.remove("remediation");
      }
    }
    return contents;
  }
}
