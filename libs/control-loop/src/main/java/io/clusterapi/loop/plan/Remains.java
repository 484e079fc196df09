package io.clusterapi.loop.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;

/**
 * An infrastructure object that was removed before its planner had cleaned up (ADR 0056).
 *
 * @param object its last state
 * @param memory the value that its planner kept with it
 * @param leftAt when it was removed
 */
public record Remains<T extends HasMetadata>(T object, JsonNode memory, Instant leftAt) {
  public String uid() {
    return object.getMetadata().getUid();
  }
}
