package io.clusterapi.model.conversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Base64;
import java.util.Map;

/**
 * Bytes in base64. Kubernetes accepts several lines, as {@code base64} and {@code openssl} write
 * them, and returns one line. Clients in Go cannot read a list if one of its values lacks its
 * padding.
 */
final class Base64Data {
  private Base64Data() {}

  /**
   * Rewrites each value of a map as Kubernetes would. Values that are not base64 stay, and the
   * schema refuses them.
   */
  static void rewrite(ObjectNode object, String field) {
    for (Map.Entry<String, JsonNode> entry : object.path(field).properties()) {
      if (entry.getValue().isTextual()) {
        entry.setValue(TextNode.valueOf(rewritten(entry.getValue().textValue())));
      }
    }
  }

  private static String rewritten(String text) {
    try {
      byte[] bytes = Base64.getDecoder().decode(text.replace("\n", "").replace("\r", ""));
      return Base64.getEncoder().encodeToString(bytes);
    } catch (IllegalArgumentException _) {
      return text;
    }
  }
}
