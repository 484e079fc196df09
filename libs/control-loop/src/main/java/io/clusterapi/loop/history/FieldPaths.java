package io.clusterapi.loop.history;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Names fields as the history shows them, such as {@code status.conditions[Ready].reason}. */
public final class FieldPaths {
  private static final Pattern WORD = Pattern.compile("\\w+");

  /** The fields that may identify the items of a list, in order of preference. */
  private static final List<String> IDENTIFIERS = List.of("name", "type");

  private FieldPaths() {}

  /** The fields of an object or the items of a list, by their steps: {@code .spec}, {@code [0]}. */
  public static Map<String, JsonNode> children(JsonNode node) {
    Map<String, JsonNode> children = new LinkedHashMap<>();
    if (node.isObject()) {
      for (Map.Entry<String, JsonNode> field : node.properties()) {
        String key = field.getKey();
        children.put(WORD.matcher(key).matches() ? "." + key : "[" + key + "]", field.getValue());
      }
      return children;
    }
    for (String identifier : IDENTIFIERS) {
      for (JsonNode item : node) {
        if (item.path(identifier).isTextual()) {
          children.put("[" + item.get(identifier).textValue() + "]", item);
        }
      }
      if (children.size() == node.size()) {
        return children;
      }
      children.clear();
    }
    node.forEach(item -> children.put("[" + children.size() + "]", item));
    return children;
  }
}
