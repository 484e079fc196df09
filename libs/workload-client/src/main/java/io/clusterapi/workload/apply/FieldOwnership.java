package io.clusterapi.workload.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Optional;

/**
 * Takes over the fields that older releases wrote by merge patch. Otherwise another manager would
 * own them, and they would stay after the source has dropped them.
 */
final class FieldOwnership {
  /** Our field manager. */
  static final String MANAGER = "capi-clusterresourceset";

  /** The field manager of older releases. The API server derived it from the user agent. */
  private static final String FORMER_MANAGER = "fabric8-kubernetes-client";

  private static final ObjectMapper JSON = new ObjectMapper();

  private FieldOwnership() {}

  /**
   * A JSON patch that moves the former manager's fields to ours. Empty if the former manager owns
   * no field, or if our manager has applied before.
   */
  static Optional<String> takeOverPatch(ObjectMeta metadata) {
    ArrayNode before = JSON.valueToTree(metadata.getManagedFields());
    ArrayNode after = JsonNodeFactory.instance.arrayNode();
    ObjectNode ours = null;
    for (JsonNode entry : before) {
      if (isOf(entry, MANAGER, "Apply")) {
        return Optional.empty();
      }
      if (!isOf(entry, FORMER_MANAGER, "Update") || entry.hasNonNull("subresource")) {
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
