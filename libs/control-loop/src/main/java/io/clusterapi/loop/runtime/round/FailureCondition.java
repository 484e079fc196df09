package io.clusterapi.loop.runtime.round;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.failure.ProductFault;
import io.clusterapi.model.Column;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Schemas;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.feature.LevelTooLow;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The condition of an object that could not be planned: its {@code Ready} or {@code Available} is
 * Unknown until planning works again. Pure.
 */
final class FailureCondition {
  /** Upstream's reason for a failure of the controller itself. */
  static final String REASON = LoopReason.InternalError.name();

  /**
   * The last name in the JVM's description of a null value: a field, or a method that answers it.
   */
  private static final Pattern NULL_FIELD =
      Pattern.compile("because [^\"]*\"[^\"]*?(\\w+)(?:\\([^\"()]*\\))?\" is null$");

  private FailureCondition() {}

  /** Says what went wrong. Leaves out the text of the exception, which may hold a user's value. */
  static String cause(RuntimeException failure) {
    return failure instanceof LevelTooLow
        ? failure.getMessage()
        : field(failure) + ProductFault.cause(failure);
  }

  private static String field(RuntimeException failure) {
    if (!(failure instanceof NullPointerException) || failure.getMessage() == null) {
      return "";
    }
    Matcher field = NULL_FIELD.matcher(failure.getMessage());
    return field.find() ? field.group(1) + " has no value, and " : "";
  }

  /**
   * The object with the condition; empty if its kind has no conditions.
   *
   * @param committed the object as it is stored. The condition keeps the time it has there, so that
   *     a lasting failure is written once
   */
  static Optional<ObjectNode> on(
      Kind kind, ObjectNode object, Optional<ObjectNode> committed, String message, Instant now) {
    JsonNode schema = Schemas.of(kind).document();
    if (!schema.at("/properties/status/properties/conditions").isObject()) {
      return Optional.empty();
    }
    String type = type(kind);
    ObjectNode next = object.deepCopy();
    ObjectNode status =
        next.path("status") instanceof ObjectNode there ? there : next.putObject("status");
    ArrayNode conditions = status.arrayNode();
    status.path("conditions").forEach(conditions::add);
    ObjectNode condition = status.objectNode();
    condition.put("type", type);
    condition.put("status", Conditions.UNKNOWN);
    condition.put("reason", REASON);
    condition.put("message", message);
    condition.put(
        "lastTransitionTime",
        committed
            .flatMap(stored -> condition(stored, type))
            .filter(stored -> stored.path("status").asText().equals(Conditions.UNKNOWN))
            .map(stored -> stored.path("lastTransitionTime").asText())
            .filter(time -> !time.isEmpty())
            .orElse(now.truncatedTo(ChronoUnit.SECONDS).toString()));
    for (int i = 0; i < conditions.size(); i++) {
      if (conditions.get(i).path("type").asText().equals(type)) {
        conditions.set(i, condition);
        status.set("conditions", conditions);
        return Optional.of(next);
      }
    }
    status.set("conditions", conditions.insert(0, condition));
    return Optional.of(next);
  }

  /** The object without the condition, for its planner; the same one if it has none. */
  static ObjectNode without(ObjectNode object) {
    if (!isOn(object)) {
      return object;
    }
    ObjectNode next = object.deepCopy();
    ArrayNode conditions = (ArrayNode) next.path("status").path("conditions");
    for (int i = conditions.size() - 1; i >= 0; i--) {
      if (isFailure(conditions.get(i))) {
        conditions.remove(i);
      }
    }
    return next;
  }

  static boolean isOn(ObjectNode object) {
    for (JsonNode condition : object.path("status").path("conditions")) {
      if (isFailure(condition)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isFailure(JsonNode condition) {
    String type = condition.path("type").asText();
    return condition.path("reason").asText().equals(REASON)
        && condition.path("status").asText().equals(Conditions.UNKNOWN)
        && (type.equals("Ready") || type.equals("Available"));
  }

  private static Optional<JsonNode> condition(ObjectNode object, String type) {
    for (JsonNode condition : object.path("status").path("conditions")) {
      if (condition.path("type").asText().equals(type)) {
        return Optional.of(condition);
      }
    }
    return Optional.empty();
  }

  /** The condition that {@code kubectl get} shows for the kind. */
  private static String type(Kind kind) {
    return Stream.of("Ready", "Available")
        .filter(type ->
            kind.columns().stream()
                .map(Column::jsonPath)
                .anyMatch(path -> path.contains('"' + type + '"')))
        .findFirst()
        .orElse("Ready");
  }
}
