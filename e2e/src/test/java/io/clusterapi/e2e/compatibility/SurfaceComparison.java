package io.clusterapi.e2e.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compares two trees of the public surface. An object is something that users name, such as a flag:
 * it may be added, but not removed. Any other value is a property, whose key selects its rule.
 */
final class SurfaceComparison {
  private SurfaceComparison() {}

  /** One line for each break, which begins with its path. */
  static List<String> findBreaks(String path, JsonNode released, JsonNode current) {
    Set<String> keys = new TreeSet<>();
    released.fieldNames().forEachRemaining(keys::add);
    current.fieldNames().forEachRemaining(keys::add);
    List<String> breaks = new ArrayList<>();
    for (String key : keys) {
      JsonNode before = released.path(key);
      JsonNode after = current.path(key);
      String child = (path + (key.matches("[.\\[].*") ? "" : " ") + key).strip();
      if (before.isObject() && after.isObject()) {
        breaks.addAll(findBreaks(child, before, after));
      } else if (before.isObject()) {
        breaks.add(child + ": removed");
      } else if (key.equals("required")) {
        subtract(after, before).stream()
            .filter(item -> !narrowsPermission(item, before))
            .forEach(item -> breaks.add(path + ": newly requires " + item));
      } else if (!after.isObject() && !isCompatible(key, before, after)) {
        breaks.add("%s: %s changed from %s to %s".formatted(path, key, show(before), show(after)));
      }
    }
    return breaks;
  }

  /** A policy that allows an action everywhere also allows it on some resources. */
  private static boolean narrowsPermission(String item, JsonNode released) {
    String action = item.split(" ", 2)[0];
    return action.contains(":")
        && released.valueStream().anyMatch(one -> one.asText().equals(action));
  }

  private static boolean isCompatible(String key, JsonNode before, JsonNode after) {
    boolean restricts = key.matches("(min|max).*|enum|pattern|format|authenticated");
    if (restricts && (before.isMissingNode() || after.isMissingNode())) {
      return after.isMissingNode();
    }
    if (key.startsWith("min")) {
      return after.asDouble() <= before.asDouble();
    }
    if (key.startsWith("max")) {
      return after.asDouble() >= before.asDouble();
    }
    if (before.isArray() || after.isArray()) {
      return subtract(before, after).isEmpty();
    }
    return show(before).equals(show(after));
  }

  private static List<String> subtract(JsonNode list, JsonNode other) {
    List<String> others = other.valueStream().map(JsonNode::asText).toList();
    return list.valueStream().map(JsonNode::asText).filter(item -> !others.contains(item)).toList();
  }

  private static String show(JsonNode value) {
    return value.isMissingNode() ? "none" : value.toString();
  }
}
