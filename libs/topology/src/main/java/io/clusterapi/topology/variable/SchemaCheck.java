package io.clusterapi.topology.variable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.re2j.PatternSyntaxException;
import io.clusterapi.model.schema.FieldError;
import io.clusterapi.topology.limit.BoundedPattern;
import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.limit.LimitExceeded;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks the structure of a variable's schema by the rules of CRDs. */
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
  private final Budget budget;

  private SchemaCheck(Budget budget) {
    this.budget = budget;
  }

  /** Upstream refuses an unknown keyword at the top of a schema, and ignores it below. */
  static List<FieldError> problems(JsonNode schema, String path, Budget budget) {
    SchemaCheck check = new SchemaCheck(budget);
    for (Map.Entry<String, JsonNode> keyword : schema.properties()) {
      if (!KEYWORDS.contains(keyword.getKey())) {
        check.errors.add(
            FieldError.unknown(
                path + "." + keyword.getKey(),
                "this keyword is not supported in variable schemas"));
      }
    }
    check.checkSchema(schema, path, true);
    return check.errors;
  }

  /** The schemas of the properties, items and map values of a schema, by their relative paths. */
  static Map<String, JsonNode> children(JsonNode schema) {
    Map<String, JsonNode> children = new LinkedHashMap<>();
    schema
        .path("properties")
        .properties()
        .forEach(field -> children.put(".properties[" + field.getKey() + "]", field.getValue()));
    if (schema.has("items")) {
      children.put(".items", schema.get("items"));
    }
    if (schema.path("additionalProperties").isObject()) {
      children.put(".additionalProperties", schema.get("additionalProperties"));
    }
    return children;
  }

  /** Removes unknown keywords. The validator knows some of them from CRDs and would apply them. */
  static void removeUnknownKeywords(JsonNode schema) {
    if (schema instanceof ObjectNode object) {
      object.retain(KEYWORDS);
      children(object).values().forEach(SchemaCheck::removeUnknownKeywords);
      COMBINED.forEach(keyword -> removeUnknownKeywords(object.path(keyword)));
    } else {
      schema.forEach(SchemaCheck::removeUnknownKeywords);
    }
  }

  /**
   * The number of schema nodes that may be visited or copied for each node of a value: those of
   * nested defaults and of {@code allOf} and its like.
   */
  static long countRepeatedNodes(JsonNode schema) {
    long count =
        COMBINED.stream()
            .filter(schema::has)
            .mapToLong(keyword -> Budget.countNodes(schema.get(keyword)))
            .sum();
    for (JsonNode child : children(schema).values()) {
      count +=
          countRepeatedNodes(child)
              + (child.has("default") ? Budget.countNodes(child.get("default")) : 0);
    }
    return count;
  }

  /**
   * @param structural whether the schema must name its type; schemas inside allOf and its like need
   *     not
   */
  private void checkSchema(JsonNode schema, String path, boolean structural) {
    if (!(schema instanceof ObjectNode object)) {
      errors.add(FieldError.invalid(path, schema, "must be an object with a type"));
      return;
    }
    for (Map.Entry<String, JsonNode> keyword : object.properties()) {
      if (COMBINED.contains(keyword.getKey())) {
        checkCombined(keyword.getValue(), path + "." + keyword.getKey());
      }
    }
    checkType(object, path, structural);
    checkPattern(object.path("pattern"), path);
    children(object).forEach((place, child) -> checkSchema(child, path + place, structural));
  }

  private void checkCombined(JsonNode schemas, String path) {
    if (schemas.isArray()) {
      for (int i = 0; i < schemas.size(); i++) {
        checkSchema(schemas.get(i), path + "[" + i + "]", false);
      }
    } else {
      checkSchema(schemas, path, false);
    }
  }

  private void checkType(ObjectNode schema, String path, boolean structural) {
    String type = schema.path("type").asText("");
    boolean free =
        schema.path("x-kubernetes-int-or-string").asBoolean()
            || schema.path("x-kubernetes-preserve-unknown-fields").asBoolean();
    if (type.isEmpty() && structural && !free) {
      errors.add(FieldError.required(path + ".type", "must be one of " + typeNames()));
    } else if (!type.isEmpty() && !TYPES.contains(type)) {
      errors.add(FieldError.notSupported(path + ".type", schema.get("type"), typeNames()));
    }
    if (type.equals("array") && structural && !schema.has("items")) {
      errors.add(FieldError.required(path + ".items", "must be set when type is array"));
    }
  }

  private static List<String> typeNames() {
    return TYPES.stream().sorted().toList();
  }

  private void checkPattern(JsonNode pattern, String path) {
    if (!pattern.isMissingNode()) {
      try {
        BoundedPattern.compile(pattern.asText(), budget);
      } catch (LimitExceeded e) {
        errors.add(FieldError.invalid(path + ".pattern", pattern, e.getMessage()));
      } catch (PatternSyntaxException e) {
        errors.add(
            FieldError.invalid(
                path + ".pattern", pattern, "must be a regular expression: " + e.getDescription()));
      }
    }
  }
}
