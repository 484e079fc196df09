package io.clusterapi.topology.variable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.clusterapi.model.schema.FieldError;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Whether the schema of a variable is one, by the rules of CRDs. */
final class SchemaCheck {
  private static final Set<String> TYPES =
      Set.of("object", "array", "string", "integer", "number", "boolean");
  private static final Set<String> KEYWORDS =
      Set.of(
          "type",
          "description",
          "example",
          "default",
          "enum",
          "format",
          "pattern",
          "items",
          "properties",
          "additionalProperties",
          "required",
          "minLength",
          "maxLength",
          "minItems",
          "maxItems",
          "uniqueItems",
          "minimum",
          "maximum",
          "exclusiveMinimum",
          "exclusiveMaximum",
          "minProperties",
          "maxProperties",
          "allOf",
          "anyOf",
          "oneOf",
          "not",
          "x-kubernetes-preserve-unknown-fields",
          "x-kubernetes-int-or-string",
          "x-kubernetes-validations",
          "x-metadata");
  private static final Set<String> COMBINED = Set.of("allOf", "anyOf", "oneOf", "not");

  private final List<FieldError> errors = new ArrayList<>();

  private SchemaCheck() {}

  static List<FieldError> problems(JsonNode schema, String path) {
    SchemaCheck check = new SchemaCheck();
    check.schema(schema, path, true);
    return check.errors;
  }

  /**
   * @param structural whether it has to name its type; schemas within allOf and its like do not
   */
  private void schema(JsonNode schema, String path, boolean structural) {
    if (!(schema instanceof ObjectNode object)) {
      errors.add(FieldError.invalid(path, schema, "must be an object with a type"));
      return;
    }
    for (Map.Entry<String, JsonNode> keyword : object.properties()) {
      String at = path + "." + keyword.getKey();
      if (!KEYWORDS.contains(keyword.getKey())) {
        errors.add(FieldError.unknown(at, "schemas of variables have no such keyword"));
      } else if (COMBINED.contains(keyword.getKey())) {
        combined(keyword.getValue(), at);
      }
    }
    type(object, path, structural);
    pattern(object.path("pattern"), path);
    object
        .path("properties")
        .properties()
        .forEach(
            field ->
                schema(field.getValue(), path + ".properties[" + field.getKey() + "]", structural));
    if (object.has("items")) {
      schema(object.get("items"), path + ".items", structural);
    }
    if (object.path("additionalProperties").isObject()) {
      schema(object.get("additionalProperties"), path + ".additionalProperties", structural);
    }
  }

  private void combined(JsonNode schemas, String path) {
    if (schemas.isArray()) {
      for (int i = 0; i < schemas.size(); i++) {
        schema(schemas.get(i), path + "[" + i + "]", false);
      }
    } else {
      schema(schemas, path, false);
    }
  }

  private void type(ObjectNode schema, String path, boolean structural) {
    String type = schema.path("type").asText("");
    boolean free =
        schema.path("x-kubernetes-int-or-string").asBoolean()
            || schema.path("x-kubernetes-preserve-unknown-fields").asBoolean();
    if (type.isEmpty() && structural && !free) {
      errors.add(FieldError.required(path + ".type", "must be one of " + names()));
    } else if (!type.isEmpty() && !TYPES.contains(type)) {
      errors.add(FieldError.notSupported(path + ".type", schema.get("type"), names()));
    }
    if (type.equals("array") && structural && !schema.has("items")) {
      errors.add(FieldError.required(path + ".items", "a list needs the schema of its items"));
    }
  }

  private static List<String> names() {
    return TYPES.stream().sorted().toList();
  }

  private void pattern(JsonNode pattern, String path) {
    if (!pattern.isMissingNode()) {
      try {
        Pattern.compile(pattern.asText());
      } catch (PatternSyntaxException e) {
        errors.add(
            FieldError.invalid(
                path + ".pattern", pattern, "must be a regular expression: " + e.getDescription()));
      }
    }
  }
}
