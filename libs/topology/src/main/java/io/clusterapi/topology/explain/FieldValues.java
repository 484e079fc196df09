package io.clusterapi.topology.explain;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The leaf values of a tree by their paths, such as {@code spec.files[/etc/motd].owner}. An item of
 * a list goes by its name if it has a name, so that a new item does not shift the others.
 */
public final class FieldValues {
  private static final Pattern WORD = Pattern.compile("[\\w-]+");

  private FieldValues() {}

  /** Labels, annotations and spec of an object. */
  public static Map<String, JsonNode> declared(JsonNode object) {
    Map<String, JsonNode> values = new TreeMap<>();
    collect(object.at("/metadata/labels"), "metadata.labels", values);
    collect(object.at("/metadata/annotations"), "metadata.annotations", values);
    collect(object.path("spec"), "spec", values);
    return values;
  }

  static Map<String, JsonNode> of(JsonNode tree) {
    Map<String, JsonNode> values = new TreeMap<>();
    collect(tree, "", values);
    return values;
  }

  /** Whether a path equals the outer path or lies below it. */
  static boolean isWithin(String path, String outer) {
    return path.equals(outer) || path.startsWith(outer + ".") || path.startsWith(outer + "[");
  }

  static String child(String path, String key) {
    if (!WORD.matcher(key).matches()) {
      return path + "[" + key + "]";
    }
    return path.isEmpty() ? key : path + "." + key;
  }

  private static void collect(JsonNode node, String path, Map<String, JsonNode> values) {
    if (node.isObject()) {
      node.properties()
          .forEach(field -> collect(field.getValue(), child(path, field.getKey()), values));
    } else if (node.isArray() && !node.isEmpty()) {
      Set<String> taken = new HashSet<>();
      for (int i = 0; i < node.size(); i++) {
        JsonNode item = node.get(i);
        String name = item.path("name").asText(item.path("path").asText(""));
        collect(item, path + "[" + (!name.isEmpty() && taken.add(name) ? name : i) + "]", values);
      }
    } else if (!node.isMissingNode()) {
      values.put(path, node);
    }
  }
}
