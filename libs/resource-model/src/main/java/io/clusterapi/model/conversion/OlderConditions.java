package io.clusterapi.model.conversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Conditions of v1beta1, each derived from one or more of v1beta2. A False one has a severity; a
 * True one has neither reason nor message.
 */
final class OlderConditions {
  private static final String TRUE = "True";
  private static final String FALSE = "False";

  /** The severity of normal waiting. */
  private static final String INFO = "Info";

  private static final String WARNING = "Warning";
  private static final List<String> SEVERITIES = List.of("Error", WARNING, INFO);

  /**
   * The v1beta1 equivalent of a reason.
   *
   * @param status v1beta1's status in this case; null for the same one
   */
  record Reason(String word, String severity, String status) {
    static Reason waiting(String word) {
      return new Reason(word, INFO, null);
    }

    static Reason problem(String word) {
      return new Reason(word, WARNING, null);
    }

    static Reason error(String word) {
      return new Reason(word, SEVERITIES.getFirst(), null);
    }

    /** For cases where v1beta1 has False and v1beta2 has Unknown. */
    Reason asFalse() {
      return new Reason(word, severity, FALSE);
    }
  }

  private final JsonNode current;
  private final List<ObjectNode> conditions = new ArrayList<>();

  /**
   * @param current conditions of v1beta2
   */
  OlderConditions(JsonNode current) {
    this.current = current;
  }

  /** The condition of v1beta2, if there is one. */
  Optional<JsonNode> current(String type) {
    for (JsonNode condition : current) {
      if (condition.path("type").asText().equals(type)) {
        return Optional.of(condition);
      }
    }
    return Optional.empty();
  }

  boolean isTrue(String type) {
    return current(type).filter(one -> one.path("status").asText().equals(TRUE)).isPresent();
  }

  String reason(String type) {
    return current(type).map(one -> one.path("reason").asText()).orElse("");
  }

  /** Copies a condition under v1beta1's type and reasons; reasons without a translation stay. */
  OlderConditions same(String type, String source, Map<String, Reason> reasons) {
    current(source)
        .ifPresent(found -> {
          Reason reason =
              reasons.getOrDefault(
                  found.path("reason").asText(), Reason.problem(found.path("reason").asText()));
          String status = reason.status() == null ? found.path("status").asText() : reason.status();
          add(type, status, reason, found.path("message").asText(), found);
        });
    return this;
  }

  /** A condition that is True while none of the activities is in progress. */
  OlderConditions unless(String type, Map<String, Reason> activities) {
    List<String> known =
        activities.keySet().stream().filter(source -> current(source).isPresent()).toList();
    if (known.isEmpty()) {
      return this;
    }
    String source = known.stream().filter(this::isTrue).findFirst().orElse(known.getFirst());
    JsonNode found = current(source).orElseThrow();
    boolean busy = isTrue(source);
    return add(
        type,
        busy ? FALSE : TRUE,
        activities.get(source),
        busy ? found.path("message").asText() : "",
        found);
  }

  OlderConditions add(String type, String status, Reason reason, String message, JsonNode since) {
    ObjectNode condition =
        JsonNodeFactory.instance.objectNode().put("type", type).put("status", status);
    if (status.equals(FALSE)) {
      condition.put("severity", reason.severity());
    }
    condition.put("lastTransitionTime", since.path("lastTransitionTime").asText());
    if (!status.equals(TRUE)) {
      condition.put("reason", reason.word());
      if (!message.isEmpty()) {
        condition.put("message", message);
      }
    }
    conditions.add(condition);
    return this;
  }

  /** Puts a stored condition in the place of the derived condition of its type. */
  void replace(ObjectNode stored) {
    conditions.removeIf(derived -> derived.path("type").equals(stored.path("type")));
    conditions.add(stored);
  }

  /**
   * Derives Ready from other v1beta1 conditions. The worst decides, in the order Error, Warning,
   * Info; unknown ones count only if there are no others.
   */
  OlderConditions ready(String... types) {
    List<ObjectNode> parts = new ArrayList<>();
    for (String type : types) {
      conditions.stream().filter(one -> one.path("type").asText().equals(type)).forEach(parts::add);
    }
    parts.stream()
        .min(Comparator.comparingInt(OlderConditions::priority))
        .ifPresent(worst -> {
          ObjectNode ready = worst.deepCopy().put("type", "Ready");
          if (worst.path("status").asText().equals(TRUE)) {
            parts.stream()
                .map(one -> one.path("lastTransitionTime").asText())
                .max(Comparator.naturalOrder())
                .ifPresent(last -> ready.put("lastTransitionTime", last));
          }
          conditions.add(ready);
        });
    return this;
  }

  private static int priority(ObjectNode condition) {
    return switch (condition.path("status").asText()) {
      case FALSE -> SEVERITIES.indexOf(condition.path("severity").asText());
      case TRUE -> SEVERITIES.size();
      default -> SEVERITIES.size() + 1;
    };
  }

  /** Ready first and the others by name, as upstream sorts them. */
  ArrayNode list() {
    ArrayNode list = JsonNodeFactory.instance.arrayNode();
    conditions.stream()
        .sorted(
            Comparator.comparing((ObjectNode one) -> !one.path("type").asText().equals("Ready"))
                .thenComparing(one -> one.path("type").asText()))
        .forEach(list::add);
    return list;
  }
}
