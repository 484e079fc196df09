package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/**
 * The fields of Cluster API's contract for control planes, read from a control plane of any kind.
 *
 * @param version {@code spec.version}
 * @param oldestVersion {@code status.version}; empty until it is known
 * @param initialized whether its API server has ever answered
 * @param machineTemplate the name of its template for hosts; empty if it has no Machines
 */
public record ControlPlaneFacts(
    String kind,
    String version,
    String oldestVersion,
    boolean initialized,
    Optional<String> machineTemplate) {

  static ControlPlaneFacts of(JsonNode object) {
    return new ControlPlaneFacts(
        object.path("kind").asText(),
        object.at("/spec/version").asText(""),
        object.at("/status/version").asText(""),
        object.at("/status/initialization/controlPlaneInitialized").asBoolean(),
        Optional.ofNullable(
            object.at("/spec/machineTemplate/spec/infrastructureRef/name").textValue()));
  }

  boolean isUpgrading() {
    return initialized && !oldestVersion.isEmpty() && !oldestVersion.equals(version);
  }
}
