package io.clusterapi.model.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The types that the keywords of a variable's schema have in upstream's Go types. */
final class SchemaKeywords {
  private SchemaKeywords() {}

  /** Removes the keywords whose values have another type, at any depth, and describes each. */
  static List<String> removeMistyped(JsonNode schema) {
    List<String> problems = new ArrayList<>();
    remove(schema, "", problems);
    return problems;
  }

  private static void remove(JsonNode schema, String path, List<String> problems) {
    if (!(schema instanceof ObjectNode object)) {
      return;
    }
    for (Map.Entry<String, JsonNode> keyword : List.copyOf(object.properties())) {
      String name = keyword.getKey();
      JsonNode value = keyword.getValue();
      Optional<String> wanted = value.isNull() ? Optional.empty() : findWantedType(name, value);
      if (wanted.isPresent()) {
        problems.add(path + name + " must be " + wanted.get());
        object.remove(name);
      } else if (name.equals("properties")) {
        value.forEachEntry((key, one) -> remove(one, path + name + "[" + key + "].", problems));
      } else if (List.of("allOf", "anyOf", "oneOf").contains(name)) {
        for (int i = 0; i < value.size(); i++) {
          remove(value.get(i), path + name + "[" + i + "].", problems);
        }
      } else if (List.of("items", "additionalProperties", "not").contains(name)) {
        remove(value, path + name + ".", problems);
      }
    }
  }

  /** Empty if the value has the keyword's type. */
  private static Optional<String> findWantedType(String keyword, JsonNode value) {
    return switch (keyword) {
      case "type", "description", "format", "pattern" -> unless(value.isTextual(), "a string");
      case "minimum",
          "maximum",
          "minLength",
          "maxLength",
          "minItems",
          "maxItems",
          "minProperties",
          "maxProperties" ->
          unless(value.isIntegralNumber() && value.canConvertToLong(), "a 64-bit integer");
      case "uniqueItems",
          "exclusiveMinimum",
          "exclusiveMaximum",
          "x-kubernetes-preserve-unknown-fields",
          "x-kubernetes-int-or-string" ->
          unless(value.isBoolean(), "true or false");
      case "items", "additionalProperties", "not", "x-metadata" ->
          unless(value.isObject(), "an object");
      case "properties" ->
          unless(
              value.isObject()
                  && value.valueStream().allMatch(one -> one.isObject() || one.isNull()),
              "an object of schemas");
      case "required" -> unless(isListOf(value, JsonNode::isTextual), "a list of strings");
      case "enum" -> unless(value.isArray(), "a list");
      case "allOf", "anyOf", "oneOf", "x-kubernetes-validations" ->
          unless(isListOf(value, JsonNode::isObject), "a list of objects");
      default -> Optional.empty();
    };
  }

  private static boolean isListOf(JsonNode value, Predicate<JsonNode> element) {
    return value.isArray() && value.valueStream().allMatch(element);
  }

  private static Optional<String> unless(boolean fits, String type) {
    return fits ? Optional.empty() : Optional.of(type);
  }
}
