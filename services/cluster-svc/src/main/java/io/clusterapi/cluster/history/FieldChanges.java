package io.clusterapi.cluster.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.clusterapi.loop.history.ChangeRecords;
import io.clusterapi.loop.history.FieldPaths;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The fields that differ between two states of an object: the spec's first, the status' last. */
final class FieldChanges {
  static final int MAX_SHOWN = 30;

  /** A list of plain values is one field while its text is at most this long. */
  private static final int MAX_WHOLE_LIST = 500;

  private static final Set<String> COUNTERS =
      Set.of("metadata.resourceVersion", "metadata.generation");

  /** These fields of a condition repeat its path or the entry's time. */
  private static final Set<String> CONDITION_DETAILS =
      Set.of(".type", ".lastTransitionTime", ".observedGeneration");

  private static final JsonNode MISSING = MissingNode.getInstance();

  private final ArrayNode shown = JsonNodeFactory.instance.arrayNode();
  private int count;

  private FieldChanges() {}

  static FieldChanges none() {
    return new FieldChanges();
  }

  /**
   * @param hidden the paths of hidden values that changed
   */
  static FieldChanges between(ObjectNode before, ObjectNode after, List<String> hidden) {
    FieldChanges changes = new FieldChanges();
    changes.compare("spec", before.path("spec"), after.path("spec"));
    hidden.forEach(path -> changes.add(path).put("hidden", true));
    JsonNode generation = after.at("/metadata/generation");
    if (changes.count == 0 && generation.asLong() > before.at("/metadata/generation").asLong()) {
      // After a restart, the owner does not know which hidden value changed.
      changes.add("spec").put("hidden", true);
    }
    changes.compare("metadata", before.path("metadata"), after.path("metadata"));
    changes.compare("status", before.path("status"), after.path("status"));
    return changes;
  }

  void writeTo(ObjectNode entry) {
    entry.set("changes", shown);
    if (count > shown.size()) {
      entry.put("moreChanges", count - shown.size());
    }
  }

  private void compare(String path, JsonNode before, JsonNode after) {
    if (before.equals(after) || COUNTERS.contains(path)) {
      return;
    }
    if (!hasParts(before) && !hasParts(after)) {
      ObjectNode change = add(path);
      putValue(change, "before", before);
      putValue(change, "after", after);
      return;
    }
    if (before.isValueNode() || after.isValueNode()) {
      // A plain value replaced a tree, or the reverse: one goes and the other comes.
      if (!before.isMissingNode() && !after.isMissingNode()) {
        compare(path, before, MISSING);
        compare(path, MISSING, after);
      }
      return;
    }
    Map<String, JsonNode> earlier = FieldPaths.children(before, after);
    Map<String, JsonNode> later = FieldPaths.children(after, before);
    Set<String> steps = new LinkedHashSet<>(later.keySet());
    steps.addAll(earlier.keySet());
    if (path.endsWith("]") && path.contains(".conditions[")) {
      steps.removeAll(CONDITION_DETAILS);
    }
    for (String step : steps) {
      compare(path + step, earlier.getOrDefault(step, MISSING), later.getOrDefault(step, MISSING));
    }
  }

  private static boolean hasParts(JsonNode node) {
    return (node.isObject() && !node.isEmpty())
        || (node.isArray()
            && (node.path(0).isContainerNode() || node.toString().length() > MAX_WHOLE_LIST));
  }

  private ObjectNode add(String path) {
    ObjectNode change = count++ < MAX_SHOWN ? shown.addObject() : shown.objectNode();
    return change.put("path", ChangeRecords.shorten(path));
  }

  private static void putValue(ObjectNode change, String name, JsonNode value) {
    if (!value.isMissingNode()) {
      change.set(
          name,
          value.isTextual() ? TextNode.valueOf(ChangeRecords.shorten(value.asText())) : value);
    }
  }
}
