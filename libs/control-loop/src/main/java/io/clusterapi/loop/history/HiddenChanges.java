package io.clusterapi.loop.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.redaction.FieldRedaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds the changes that the history cannot show, since it hides their values. */
final class HiddenChanges {
  private static final int MAX_HIDDEN_CHANGES = 30;

  private HiddenChanges() {}

  /** The paths of the values that are hidden in {@code redacted} and differ between two states. */
  static List<String> find(JsonNode before, JsonNode after, ObjectNode redacted) {
    List<String> paths = new ArrayList<>();
    for (String part : List.of("spec", "metadata")) {
      collect(part, before.path(part), after.path(part), redacted.path(part), paths);
    }
    return paths;
  }

  private static void collect(
      String path, JsonNode before, JsonNode after, JsonNode redacted, List<String> paths) {
    if (before.isMissingNode() || before.equals(after) || paths.size() == MAX_HIDDEN_CHANGES) {
      return;
    }
    if (FieldRedaction.HIDDEN.equals(redacted)) {
      paths.add(path);
      return;
    }
    Map<String, JsonNode> earlier = FieldPaths.children(before, after);
    Map<String, JsonNode> later = FieldPaths.children(after, before);
    JsonNode missing = MissingNode.getInstance();
    FieldPaths.children(redacted, before)
        .forEach((step, child) ->
            collect(
                path + step,
                earlier.getOrDefault(step, missing),
                later.getOrDefault(step, missing),
                child,
                paths));
  }
}
