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

  /**
   * @param area a key of {@link PublicSurface#read}, whose values are compared
   */
  static List<Break> findBreaks(String area, JsonNode released, JsonNode current) {
    return findBreaks(area, List.of(), released, current);
  }

  private static List<Break> findBreaks(
      String area, List<String> path, JsonNode released, JsonNode current) {
    Set<String> keys = new TreeSet<>();
    released.fieldNames().forEachRemaining(keys::add);
    current.fieldNames().forEachRemaining(keys::add);
    List<Break> breaks = new ArrayList<>();
    for (String key : keys) {
      JsonNode before = released.path(key);
      JsonNode after = current.path(key);
      List<String> child = InterfaceNames.append(path, key);
      if (before.isObject() && after.isObject()) {
        breaks.addAll(findBreaks(area, child, before, after));
      } else if (before.isObject()) {
        breaks.add(new Break(show(child) + ": removed", InterfaceNames.of(area, child)));
      } else if (key.equals("required")) {
        for (String item : subtract(after, before)) {
          if (!narrowsPermission(item, before)) {
            String description = show(path) + ": newly requires " + item;
            breaks.add(new Break(description, InterfaceNames.ofRequired(area, path, item)));
          }
        }
      } else if (!after.isObject() && !isCompatible(key, before, after)) {
        String description =
            "%s: %s changed from %s to %s".formatted(show(path), key, show(before), show(after));
        breaks.add(new Break(description, InterfaceNames.of(area, path)));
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

  private static String show(List<String> path) {
    return String.join(" ", path).replaceAll(" (?=[.\\[])", "");
  }

  private static String show(JsonNode value) {
    return value.isMissingNode() ? "none" : value.toString();
  }
}
