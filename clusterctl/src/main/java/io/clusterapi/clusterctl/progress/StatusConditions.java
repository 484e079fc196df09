package io.clusterapi.clusterctl.progress;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.clusterapi.model.conditions.Conditions;
import java.util.Optional;

/** Reads the conditions of an object. */
public final class StatusConditions {
  private StatusConditions() {}

  /** The condition of this type; a missing node when the object has none. */
  public static JsonNode find(JsonNode object, String type) {
    for (JsonNode condition : object.at("/status/conditions")) {
      if (condition.path("type").asText().equals(type)) {
        return condition;
      }
    }
    return MissingNode.getInstance();
  }

  public static boolean isTrue(JsonNode object, String type) {
    return find(object, type).path("status").asText().equals("True");
  }

  /** The message of the condition in one line, if its status is False. */
  public static Optional<String> problem(JsonNode object, String type) {
    return Conditions.findProblem(object, type);
  }
}
