package io.clusterapi.cluster.history;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.redaction.FieldRedaction;
import io.clusterapi.model.redaction.TextRedaction;
import java.time.Instant;
import java.util.List;

/**
 * A new row of the history.
 *
 * @param kind as {@code Kind.group}
 * @param state the object after the change
 * @param shown the entry as the timeline shows it, without its id
 */
public record Entry(ObjectKey key, String kind, Level level, State state, ObjectNode shown) {

  /**
   * An object after one of its changes.
   *
   * @param born the time of its first entry
   * @param cause the user's change that it is carrying out; null if there is none
   */
  public record State(
      long revision, Instant at, Instant born, boolean gone, ObjectNode object, Cause cause) {}

  /** The kind of an object or a reference, as {@code Kind.group}. */
  public static String kindOf(JsonNode object) {
    return object.path("kind").asText() + "." + object.path("apiVersion").asText().split("/", 2)[0];
  }

  /**
   * Reads an object or an entry, and redacts its messages: release 0.3 stored them with values.
   *
   * @throws IllegalArgumentException if the text is not a JSON object
   */
  public static ObjectNode parse(String text) {
    try {
      if (Mapper.json().readTree(text) instanceof ObjectNode object) {
        FieldRedaction.redactMessages(object);
        object.path("changes").forEach(Entry::redactChange);
        return object;
      }
    } catch (JsonProcessingException _) {
      // The parser's message quotes its input, so it must not reach a log.
    }
    throw new IllegalArgumentException(
        "the history record's field \"object\" does not contain a JSON object");
  }

  private static void redactChange(JsonNode change) {
    String path = change.path("path").asText();
    if (FieldRedaction.isMessage(path.substring(path.lastIndexOf('.') + 1))) {
      for (String side : List.of("before", "after")) {
        if (change.path(side).isTextual()) {
          ((ObjectNode) change).put(side, TextRedaction.redact(change.get(side).asText()));
        }
      }
    }
  }
}
