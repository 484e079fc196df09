package io.clusterapi.controlplane.planning.machines;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.model.Mapper;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The replacement of one unhealthy Machine, as upstream writes it in annotations.
 *
 * @param machine name of the Machine that was replaced
 * @param time when its deletion was requested
 * @param retryCount how many replacements failed in a row before
 */
public record RemediationData(String machine, Instant time, int retryCount) {

  public RemediationData {
    time = time.truncatedTo(ChronoUnit.SECONDS);
  }

  /** Parses the annotation; empty if it is absent or unreadable. */
  public static Optional<RemediationData> of(String annotation) {
    if (annotation == null) {
      return Optional.empty();
    }
    try {
      JsonNode json = Mapper.json().readTree(annotation);
      return Optional.of(
          new RemediationData(
              json.path("machine").asText(),
              Instant.parse(json.path("timestamp").asText()),
              json.path("retryCount").asInt()));
    } catch (JsonProcessingException | DateTimeParseException _) {
      return Optional.empty();
    }
  }

  public String annotation() {
    ObjectNode json = Mapper.json().createObjectNode();
    json.put("machine", machine);
    json.put("timestamp", time.toString());
    json.put("retryCount", retryCount);
    return json.toString();
  }

  /** Whether an unhealthy Machine was deleted and its replacement was not yet requested. */
  public static boolean isInProgress(ControlPlaneScope scope) {
    return Metadata.annotations(scope.object()).containsKey(Labels.REMEDIATION_IN_PROGRESS);
  }
}
