package io.clusterapi.model.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Paths of the fields in which two trees differ. A list of another length differs as a whole; an
 * absent object equals an empty one.
 */
public final class ChangedPaths {
  private ChangedPaths() {}

  public static List<String> between(JsonNode before, JsonNode after, String path) {
    List<String> changed = new ArrayList<>();
    collect(before, after, path, changed);
    return changed;
  }

  /** Whether a path is one of the fields or below one. */
  public static boolean isIn(List<String> fields, String path) {
    return fields.stream()
        .anyMatch(field ->
            path.startsWith(field)
                && (path.length() == field.length()
                    || ".[".indexOf(path.charAt(field.length())) >= 0));
  }

  private static void collect(JsonNode before, JsonNode after, String path, List<String> changed) {
    if (before.equals(after)) {
      return;
    }
    if (before.isArray() && after.isArray() && before.size() == after.size()) {
      for (int i = 0; i < before.size(); i++) {
        collect(before.get(i), after.get(i), path + "[" + i + "]", changed);
      }
      return;
    }
    JsonNode one = before.isMissingNode() && after.isObject() ? empty() : before;
    JsonNode other = after.isMissingNode() && before.isObject() ? empty() : after;
    if (!one.isObject() || !other.isObject()) {
      changed.add(path);
      return;
    }
    Set<String> names = new TreeSet<>();
    one.fieldNames().forEachRemaining(names::add);
    other.fieldNames().forEachRemaining(names::add);
    for (String name : names) {
      collect(field(one, name), field(other, name), path + "." + name, changed);
    }
  }

  private static JsonNode field(JsonNode object, String name) {
    JsonNode value = object.get(name);
    return value == null ? MissingNode.getInstance() : value;
  }

  private static JsonNode empty() {
    return JsonNodeFactory.instance.objectNode();
  }

  /** Refuses a change of an immutable field. */
  public static void refuse(ObjectNode object, ObjectNode old, String path, Problems problems) {
    refuse(object, old, path, "", problems);
  }

  /**
   * Refuses a change of a field that has become immutable.
   *
   * @param advice says why, and what to do instead; may be empty
   */
  public static void refuse(
      ObjectNode object, ObjectNode old, String path, String advice, Problems problems) {
    JsonNode before = Trees.at(old, path);
    JsonNode after = Trees.at(object, path);
    if (!before.equals(after)) {
      problems.immutable(path, after, before, advice);
    }
  }
}
