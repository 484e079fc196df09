package io.clusterapi.e2e.edits;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * An edit of one field.
 *
 * @param field its path without indices and keys, such as {@code spec.taints.key}
 * @param delta the part of the spec that changes, with the fields that the edited one requires
 */
record Edit(String field, JsonNode delta) {
  /** A copy of the object with this edit. Lists are merged by index. */
  ObjectNode applyTo(ObjectNode object) {
    return object.deepCopy().set("spec", merge(object.path("spec"), delta));
  }

  /** This edit, together with that of a field that it needs. */
  Edit plus(Edit other) {
    return new Edit(field, merge(delta, other.delta));
  }

  private static JsonNode merge(JsonNode base, JsonNode delta) {
    if (base instanceof ObjectNode object && delta.isObject()) {
      ObjectNode merged = object.deepCopy();
      delta.forEachEntry((name, value) -> merged.set(name, merge(object.path(name), value)));
      return merged;
    }
    if (base instanceof ArrayNode list && delta.isArray() && !list.isEmpty()) {
      ArrayNode merged = list.deepCopy();
      merged.set(0, merge(list.get(0), delta.get(0)));
      return merged;
    }
    return delta.deepCopy();
  }
}
