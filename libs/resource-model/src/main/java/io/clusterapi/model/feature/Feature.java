package io.clusterapi.model.feature;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A kind, a field, a value of a field or a command that builds below a feature level do not know.
 *
 * @param name of the kind, or of the command's record
 * @param path of the field in the storage version, such as {@code spec.files.owner}; it goes
 *     through lists without an index. Empty for a kind or a command
 * @param values the new values of an older field; empty when the field itself is new
 */
public record Feature(int level, Type type, String name, String path, Optional<Values> values) {

  /**
   * @param words name them in a refusal, such as {@code the value toml}
   * @param pattern a regular expression for a whole value
   */
  public record Values(String words, String pattern) {}

  /** The part of the API that is new. */
  public enum Type {
    KIND,
    FIELD,
    COMMAND,
    /** Metadata that planners write from the level on, and remove when the level falls. */
    METADATA
  }

  public static Feature kind(int level, String kind) {
    return new Feature(level, Type.KIND, kind, "", Optional.empty());
  }

  public static Feature field(int level, String kind, String path) {
    return new Feature(level, Type.FIELD, kind, path, Optional.empty());
  }

  public static Feature value(int level, String kind, String path, String value) {
    return values(level, kind, path, new Values("the value " + value, Pattern.quote(value)));
  }

  public static Feature values(int level, String kind, String path, Values values) {
    return new Feature(level, Type.FIELD, kind, path, Optional.of(values));
  }

  public static Feature command(int level, String record) {
    return new Feature(level, Type.COMMAND, record, "", Optional.empty());
  }

  public static Feature metadata(int level, String description) {
    return new Feature(level, Type.METADATA, description, "", Optional.empty());
  }

  /** Whether an object of the feature's kind uses it in a way that its stored state does not. */
  boolean isAddedBy(JsonNode object, Optional<? extends JsonNode> stored) {
    if (type == Type.KIND) {
      return stored.isEmpty();
    }
    return !stored.map(this::findValues).orElse(List.of()).containsAll(findValues(object));
  }

  private List<JsonNode> findValues(JsonNode object) {
    Stream<JsonNode> found = Stream.of(object);
    for (String step : path.split("\\.", -1)) {
      found = found.flatMap(Feature::spread).map(parent -> parent.path(step));
    }
    return found
        .flatMap(Feature::spread)
        .filter(node -> !node.isMissingNode() && !node.isNull())
        .filter(node -> values.map(added -> node.asText().matches(added.pattern())).orElse(true))
        .toList();
  }

  private static Stream<JsonNode> spread(JsonNode node) {
    return node.isArray() ? node.valueStream() : Stream.of(node);
  }

  @Override
  public String toString() {
    return switch (type) {
      case KIND -> "the kind " + name;
      case COMMAND -> "the command " + name;
      case METADATA -> name;
      case FIELD -> "the field " + path + values.map(added -> " with " + added.words()).orElse("");
    };
  }
}
