package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.rollout.ReplacingFields;
import java.util.Set;
import java.util.TreeSet;

/** Makes an object to apply that replaces no Machine, but has all other changes. */
final class KeptFields {
  private KeptFields() {}

  /** The desired object with the {@link ReplacingFields} that the topology has applied last. */
  static ObjectNode restore(ObjectNode desired, ObjectNode stored) {
    JsonNode applied =
        stored
            .at("/metadata/managedFields")
            .valueStream()
            .filter(entry ->
                entry.path("manager").asText().equals(TopologyLabels.MANAGER)
                    && entry.path("operation").asText().equals("Apply")
                    && entry.path("apiVersion").equals(stored.path("apiVersion")))
            .findFirst()
            .map(entry -> extract(stored, entry.path("fieldsV1")))
            .orElse(stored);
    Set<String> pointers = new TreeSet<>(ReplacingFields.pointers(desired));
    pointers.addAll(ReplacingFields.pointers(stored));
    ObjectNode kept = desired.deepCopy();
    for (String pointer : pointers) {
      String parent = pointer.substring(0, pointer.lastIndexOf('/'));
      String field = pointer.substring(parent.length() + 1);
      if (!applied.at(pointer).isMissingNode()) {
        kept.withObject(parent).set(field, applied.at(pointer).deepCopy());
      } else if (kept.at(parent) instanceof ObjectNode holder) {
        holder.remove(field);
      }
    }
    return kept;
  }

  /**
   * The topology must not come to own defaults and the fields of others: its next plan would remove
   * them.
   */
  private static JsonNode extract(JsonNode value, JsonNode owned) {
    if (!(value instanceof ObjectNode object) || owned.isEmpty()) {
      return value;
    }
    ObjectNode own = object.objectNode();
    object.forEachEntry((field, inner) -> {
      if (owned.has("f:" + field)) {
        own.set(field, extract(inner, owned.get("f:" + field)));
      }
    });
    return own;
  }
}
