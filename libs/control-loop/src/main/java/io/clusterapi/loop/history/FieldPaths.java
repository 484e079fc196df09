package io.clusterapi.loop.history;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Names fields as the history shows them, such as {@code status.conditions[Ready].reason}. */
public final class FieldPaths {
  private static final Pattern WORD = Pattern.compile("\\w+");

  /** The fields that may identify the items of a list, in order of preference. */
  private static final List<String> IDENTIFIERS = List.of("name", "type");

  private FieldPaths() {}

  /**
   * The fields of an object or the items of a list, by their steps: {@code .spec}, {@code [0]}.
   *
   * @param other the same field in another state; both name their items in the same way
   */
  public static Map<String, JsonNode> children(JsonNode node, JsonNode other) {
    Map<String, JsonNode> children = new LinkedHashMap<>();
    if (node.isObject()) {
      for (Map.Entry<String, JsonNode> field : node.properties()) {
        String key = field.getKey();
        children.put(WORD.matcher(key).matches() ? "." + key : "[" + key + "]", field.getValue());
      }
      return children;
    }
    Optional<String> identifier =
        IDENTIFIERS.stream()
            .filter(field -> identifies(field, node) && identifies(field, other))
            .findFirst();
    for (JsonNode item : node) {
      String step = identifier.map(field -> item.get(field).asText()).orElse("" + children.size());
      children.put("[" + step + "]", item);
    }
    return children;
  }

  private static boolean identifies(String field, JsonNode list) {
    Set<String> seen = new HashSet<>();
    return list.valueStream()
        .allMatch(item -> item.path(field).isTextual() && seen.add(item.get(field).asText()));
  }
}
