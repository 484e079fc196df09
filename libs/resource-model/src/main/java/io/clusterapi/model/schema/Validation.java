package io.clusterapi.model.schema;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks types, limits, enums, patterns and list keys of a value against its schema. */
final class Validation {
  private final FieldErrors errors;

  Validation(FieldErrors errors) {
    this.errors = errors;
  }

  void check(JsonNode value, Schema schema, Path path) {
    if (schema.supported != null && !value.isTextual() && !schema.supported.contains(value)) {
      errors.report(() -> FieldError.notSupported(path.toString(), value, shown(schema.supported)));
      return;
    }
    long before = errors.count();
    combined(value, schema, path);
    switch (schema.type) {
      case OBJECT -> object(value, schema, path);
      case ARRAY -> array(value, schema, path);
      case STRING -> string(value, schema, path);
      case INTEGER -> integer(value, schema, path);
      case NUMBER -> {
        if (expect(value.isNumber(), value, "a number", path)) {
          range(value, schema, path);
        }
      }
      case BOOLEAN -> expect(value.isBoolean(), value, "a boolean (true or false)", path);
      case INT_OR_STRING ->
          expect(
              value.isIntegralNumber() || value.isTextual(), value, "an integer or a string", path);
      case ANY -> untyped(value, schema, path);
    }
    if (schema.goType != null && errors.count() == before) {
      schema.goType.problem(value).ifPresent(why -> refuseForGo(value, schema.goType, why, path));
    }
    if (schema.textRule != null && value.isTextual()) {
      schema
          .textRule
          .problem(value.asText())
          .ifPresent(why -> errors.report(() -> FieldError.invalid(path.toString(), value, why)));
    }
  }

  private void refuseForGo(JsonNode value, GoType type, String why, Path path) {
    FieldError error = FieldError.invalid(path.toString(), value, why);
    errors.report(() -> type == GoType.BYTES ? error.withoutValue() : error);
  }

  /** A schema within {@code anyOf} names no type. Its keywords hold for values that they fit. */
  private void untyped(JsonNode value, Schema schema, Path path) {
    switch (value.getNodeType()) {
      case OBJECT -> object(value, schema, path);
      case ARRAY -> array(value, schema, path);
      case STRING -> string(value, schema, path);
      case NUMBER -> range(value, schema, path);
      default -> {}
    }
  }

  /** Schemas of variables combine others; those of the kinds do not. */
  private void combined(JsonNode value, Schema schema, Path path) {
    if (schema.allOf != null) {
      schema.allOf.forEach(one -> check(value, one, path));
    }
    if (schema.anyOf != null && schema.anyOf.stream().noneMatch(one -> fits(value, one))) {
      errors.report(() ->
          FieldError.invalid(path.toString(), value, "must match one of the schemas in anyOf"));
    }
    if (schema.oneOf != null
        && schema.oneOf.stream().filter(one -> fits(value, one)).count() != 1) {
      errors.report(() ->
          FieldError.invalid(path.toString(), value, "must match exactly one schema in oneOf"));
    }
    if (schema.not != null && fits(value, schema.not)) {
      errors.report(
          () -> FieldError.invalid(path.toString(), value, "must not match the schema in \"not\""));
    }
  }

  private static boolean fits(JsonNode value, Schema schema) {
    FieldErrors found = new FieldErrors(0);
    new Validation(found).check(value, schema, Path.ROOT);
    return found.isEmpty();
  }

  private static List<String> shown(Set<JsonNode> values) {
    return values.stream().map(JsonNode::asText).sorted().toList();
  }

  private void object(JsonNode value, Schema schema, Path path) {
    if (!expect(value.isObject(), value, "an object", path)) {
      return;
    }
    for (String name : schema.required) {
      if (!value.has(name)) {
        errors.report(() -> FieldError.required(path.field(name).toString(), ""));
      }
    }
    if (schema.minProperties != null && value.size() < schema.minProperties) {
      errors.report(() ->
          FieldError.invalid(
              path.toString(),
              value,
              "must set at least "
                  + (schema.minProperties == 1 ? "1 field" : schema.minProperties + " fields")
                  + ", or be left out"));
    }
    if (schema.maxProperties != null && value.size() > schema.maxProperties) {
      errors.report(() -> FieldError.tooMany(path.toString(), value.size(), schema.maxProperties));
    }
    for (Iterator<Map.Entry<String, JsonNode>> it = value.fields(); it.hasNext(); ) {
      Map.Entry<String, JsonNode> field = it.next();
      Schema property = schema.properties.get(field.getKey());
      if (property != null) {
        check(field.getValue(), property, path.field(field.getKey()));
      } else if (schema.additionalProperties != null) {
        check(field.getValue(), schema.additionalProperties, path.entry(field.getKey()));
      }
    }
  }

  private void array(JsonNode value, Schema schema, Path path) {
    if (!expect(value.isArray(), value, "a list", path)) {
      return;
    }
    if (schema.minItems != null && value.size() < schema.minItems) {
      errors.report(() ->
          FieldError.invalid(
              path.toString(),
              value,
              "must have at least " + schema.minItems + " items, or be left out"));
    }
    if (schema.maxItems != null && value.size() > schema.maxItems) {
      errors.report(() -> FieldError.tooMany(path.toString(), value.size(), schema.maxItems));
    }
    if (schema.uniqueItems && new HashSet<>(elements(value)).size() < value.size()) {
      errors.report(
          () -> FieldError.invalid(path.toString(), value, "must not have the same item twice"));
    }
    if (schema.items != null) {
      for (int i = 0; i < value.size(); i++) {
        check(value.get(i), schema.items, path.element(i));
      }
    }
    if (!schema.listMapKeys.isEmpty() && value.size() > 1) {
      uniqueKeys(value, schema, path);
    }
  }

  private static List<JsonNode> elements(JsonNode array) {
    List<JsonNode> elements = new ArrayList<>();
    array.forEach(elements::add);
    return elements;
  }

  private void uniqueKeys(JsonNode value, Schema schema, Path path) {
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < value.size(); i++) {
      List<JsonNode> keys = new ArrayList<>();
      for (String key : schema.listMapKeys) {
        keys.add(value.get(i).path(key));
      }
      Path element = path.element(i);
      // Unlike trees, strings with equal hash codes do not slow a set down.
      if (!seen.add(keys.toString())) {
        errors.report(() ->
            FieldError.duplicate(
                element.field(schema.listMapKeys.getFirst()).toString(), keys.getFirst()));
      }
    }
  }

  private void string(JsonNode value, Schema schema, Path path) {
    if (!expect(value.isTextual(), value, "a string", path)) {
      return;
    }
    String text = value.textValue();
    if (schema.supported != null && !schema.supported.contains(value)) {
      errors.report(() -> FieldError.notSupported(path.toString(), value, shown(schema.supported)));
      return;
    }
    if (schema.minLength != null && text.length() < schema.minLength) {
      errors.report(() ->
          FieldError.invalid(
              path.toString(),
              value,
              schema.minLength == 1
                  ? "must not be empty"
                  : "must have at least " + schema.minLength + " characters"));
      return;
    }
    if (schema.maxLength != null && text.length() > schema.maxLength) {
      long characters = text.codePointCount(0, text.length());
      if (characters > schema.maxLength) {
        errors.report(() -> FieldError.tooLong(path.toString(), schema.maxLength, characters));
        return;
      }
    }
    if (schema.pattern != null && !schema.pattern.matcher(text).find()) {
      errors.report(
          () -> FieldError.invalid(path.toString(), value, "must match '" + schema.pattern + "'"));
    }
    if (schema.format != null) {
      format(value, text, schema.format, path);
    }
  }

  private void format(JsonNode value, String text, String format, Path path) {
    if (format.equals("date-time")) {
      if (GoType.readTime(text).isEmpty()) {
        errors.report(() ->
            FieldError.invalid(path.toString(), value, GoType.TIME.problem(value).orElseThrow()));
      }
    } else if (format.equals("byte")) {
      try {
        Base64.getDecoder().decode(text);
      } catch (IllegalArgumentException _) {
        // The decoder's own message would quote the value.
        errors.report(
            () -> FieldError.invalid(path.toString(), value, "must be base64").withoutValue());
      }
    }
  }

  private void integer(JsonNode value, Schema schema, Path path) {
    if (!expect(value.isIntegralNumber(), value, "an integer", path)) {
      return;
    }
    if ("int32".equals(schema.format) ? !value.canConvertToInt() : !value.canConvertToLong()) {
      errors.report(() ->
          FieldError.invalid(
              path.toString(),
              value,
              "must fit into " + ("int32".equals(schema.format) ? "32" : "64") + " bits"));
      return;
    }
    range(value, schema, path);
  }

  private void range(JsonNode value, Schema schema, Path path) {
    if (schema.minimum != null
        && (schema.exclusiveMinimum
            ? value.asDouble() <= schema.minimum
            : value.asDouble() < schema.minimum)) {
      String bound = schema.exclusiveMinimum ? "must be more than " : "must be at least ";
      errors.report(
          () -> FieldError.invalid(path.toString(), value, bound + plain(schema.minimum)));
    }
    if (schema.maximum != null
        && (schema.exclusiveMaximum
            ? value.asDouble() >= schema.maximum
            : value.asDouble() > schema.maximum)) {
      String bound = schema.exclusiveMaximum ? "must be less than " : "must be at most ";
      errors.report(
          () -> FieldError.invalid(path.toString(), value, bound + plain(schema.maximum)));
    }
  }

  private static String plain(double number) {
    return number == Math.rint(number) ? Long.toString((long) number) : Double.toString(number);
  }

  private boolean expect(boolean fits, JsonNode value, String wanted, Path path) {
    if (!fits) {
      errors.report(() ->
          FieldError.wrongType(
              path.toString(), value, "must be " + wanted + ", found " + found(value)));
    }
    return fits;
  }

  private static String found(JsonNode value) {
    return switch (value.getNodeType()) {
      case OBJECT -> "an object";
      case ARRAY -> "a list";
      case STRING -> "a string";
      case NUMBER -> value.isIntegralNumber() ? "an integer" : "a number";
      case BOOLEAN -> "a boolean";
      case NULL -> "null";
      default -> "nothing";
    };
  }
}
