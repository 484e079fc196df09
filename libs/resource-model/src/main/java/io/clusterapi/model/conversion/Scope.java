package io.clusterapi.model.conversion;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * The object that a step converts.
 *
 * @param path its path in the whole object, empty or ending with a dot; for error messages
 * @param namespace of the whole object; empty when it has none
 * @param pair the two versions
 */
public record Scope(ObjectNode node, String path, String namespace, VersionPair pair) {

  public JsonNode get(String field) {
    return Trees.get(node, field);
  }

  public void set(String field, JsonNode value) {
    if (!Trees.set(node, field, value)) {
      throw refuse(field.substring(0, field.lastIndexOf('.')), "must be an object");
    }
  }

  public Scope at(String field, ObjectNode child) {
    return new Scope(child, path + field + ".", namespace, pair);
  }

  public ConversionRefused refuse(String field, String problem) {
    return new ConversionRefused(path + field, problem);
  }

  /**
   * Refuses a value, and quotes it for the writer.
   *
   * @param advice ends the message; may be empty
   */
  public ConversionRefused refuse(String field, String rule, JsonNode found, String advice) {
    return new ConversionRefused(
        path + field, rule + " but is " + Steps.described(found) + advice, rule + advice);
  }

  /**
   * Refuses a field that only the stored version has. Otherwise it would be accepted without
   * conversion.
   */
  public void refuseIfPresent(String field, String instead) {
    if (get(field) != null) {
      throw refuse(
          field,
          "unknown field in " + pair.older() + "; the field exists in " + pair.stored() + instead);
    }
  }
}
