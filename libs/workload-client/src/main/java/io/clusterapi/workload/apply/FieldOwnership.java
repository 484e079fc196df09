package io.clusterapi.workload.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Optional;

/**
 * Whose fields are whose in an object that we apply. Without this, fields that a build gave by
 * merge patch would be a stranger's, and stay when the source no longer has them.
 */
final class FieldOwnership {
  /** The name under which we apply. */
  static final String MANAGER = "capi-clusterresourceset";

  /** The API server's name for a client that gives none: its user agent up to the slash. */
  private static final String FORMER = "fabric8-kubernetes-client";

  private static final ObjectMapper JSON = new ObjectMapper();

  private FieldOwnership() {}

  /**
   * A JSON patch that makes ours what the former manager wrote; empty when there is nothing of the
   * kind, or we have applied already.
   */
  static Optional<String> takenOver(ObjectMeta metadata) {
    ArrayNode before = JSON.valueToTree(metadata.getManagedFields());
    ArrayNode after = JsonNodeFactory.instance.arrayNode();
    ObjectNode ours = null;
    for (JsonNode entry : before) {
      if (isOf(entry, MANAGER, "Apply")) {
        return Optional.empty();
      }
      if (!isOf(entry, FORMER, "Update") || entry.hasNonNull("subresource")) {
        after.add(entry);
      } else if (ours == null) {
        ours = ((ObjectNode) entry.deepCopy()).put("manager", MANAGER).put("operation", "Apply");
        after.add(ours);
      } else {
        merge(ours.withObjectProperty("fieldsV1"), entry.path("fieldsV1"));
      }
    }
    if (ours == null) {
      return Optional.empty();
    }
    ArrayNode patch = JsonNodeFactory.instance.arrayNode();
    patch
        .addObject()
        .put("op", "replace")
        .put("path", "/metadata/managedFields")
        .set("value", after);
    patch
        .addObject()
        .put("op", "replace")
        .put("path", "/metadata/resourceVersion")
        .put("value", metadata.getResourceVersion());
    return Optional.of(patch.toString());
  }

  private static boolean isOf(JsonNode entry, String manager, String operation) {
    return entry.path("manager").asText().equals(manager)
        && entry.path("operation").asText().equals(operation);
  }

  private static void merge(ObjectNode into, JsonNode fields) {
    fields
        .properties()
        .forEach(field -> merge(into.withObjectProperty(field.getKey()), field.getValue()));
  }
}
