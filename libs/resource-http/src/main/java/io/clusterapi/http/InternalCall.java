package io.clusterapi.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.smallrye.mutiny.Uni;

/**
 * A call that a service offers to the gateway, beside its objects: {@code POST PATH/name} with JSON
 * in both directions. A service serves each bean of this type. The gateway checks the user's
 * rights.
 */
public interface InternalCall {
  String PATH = "/internal/v1/calls/";

  /** The last segment of the path. */
  String name();

  /** Whether only the leader knows the answer, so that active replicas forward the call too. */
  default boolean needsLeader() {
    return false;
  }

  Uni<ObjectNode> answer(JsonNode request);
}
