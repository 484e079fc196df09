package io.clusterapi.topology.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Map;

/** Changes machine images in the variables of a topology. */
final class TopologyImages {
  private TopologyImages() {}

  /** A copy whose variables and overrides have the new images in place of the old ones. */
  static JsonNode replace(JsonNode topology, Map<String, String> images) {
    JsonNode copy = topology.deepCopy();
    for (JsonNode variables : copy.findValues("variables")) {
      for (JsonNode variable : variables.isArray() ? variables : variables.path("overrides")) {
        ((ObjectNode) variable).set("value", replaceIn(variable.get("value"), images));
      }
    }
    return copy;
  }

  private static JsonNode replaceIn(JsonNode value, Map<String, String> images) {
    if (value instanceof ObjectNode object) {
      object.properties().forEach(field -> field.setValue(replaceIn(field.getValue(), images)));
    }
    return value instanceof TextNode text && images.containsKey(text.asText())
        ? TextNode.valueOf(images.get(text.asText()))
        : value;
  }
}
