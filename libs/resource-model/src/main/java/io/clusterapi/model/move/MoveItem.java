package io.clusterapi.model.move;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * One thing that a service stores, whole.
 *
 * @param content the object with a Secret's data in the clear, the record in base64, or the
 *     operation
 * @param memory what the planner of an object remembers, as JSON; null for nothing
 */
public record MoveItem(MoveEntry entry, JsonNode content, String memory) {
  /** Leaves out the content, which may be a secret. */
  @Override
  public String toString() {
    return entry.key();
  }
}
