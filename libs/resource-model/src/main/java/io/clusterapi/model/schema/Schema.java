package io.clusterapi.model.schema;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A structural schema of Kubernetes in a form for fast checks: patterns are compiled, and absent
 * properties are null.
 *
 * <p>JSON Schema libraries neither prune nor default, and Jackson reports only the first error. So
 * our own code walks the schemas. It knows only the keywords of our CRDs: add a new one here and in
 * {@link Validation}.
 */
final class Schema {
  enum Type {
    OBJECT,
    ARRAY,
    STRING,
    INTEGER,
    NUMBER,
    BOOLEAN,
    INT_OR_STRING,
    ANY
  }

  final Type type;
  final Map<String, Schema> properties;
  final Schema additionalProperties;
  final Schema items;
  final List<String> required;
  final Set<JsonNode> supported;
  final Pattern pattern;
  final TextRule textRule;
  final String format;

  /** Null in schemas that people wrote: their values are free-form for Go. */
  final GoType goType;

  final Double minimum;
  final Double maximum;
  final Long minLength;
  final Long maxLength;
  final Long minItems;
  final Long maxItems;
  final boolean uniqueItems;
  final Long minProperties;
  final Long maxProperties;
  final boolean exclusiveMinimum;
  final boolean exclusiveMaximum;
  final List<Schema> allOf;
  final List<Schema> anyOf;
  final List<Schema> oneOf;
  final Schema not;
  final List<String> listMapKeys;
  final JsonNode defaultValue;
  final boolean preservesUnknownFields;

  /** Whether the subtree contains defaults; most subtrees have none and are skipped. */
  final boolean hasDefaults;

  /** Whether the subtree contains a field with a {@link GoType}. */
  final boolean hasGoTypes;

  private Schema(JsonNode node, Function<JsonNode, TextRule> texts) {
    type = type(node);
    properties = new LinkedHashMap<>();
    node.path("properties")
        .fields()
        .forEachRemaining(field -> properties.put(field.getKey(), read(field.getValue(), texts)));
    additionalProperties =
        node.path("additionalProperties").isObject()
            ? read(node.get("additionalProperties"), texts)
            : null;
    items = node.has("items") ? read(node.get("items"), texts) : null;
    required = strings(node.path("required"));
    supported = node.has("enum") ? new LinkedHashSet<>() : null;
    node.path("enum").forEach(value -> supported.add(value));
    textRule = texts == null ? null : texts.apply(node);
    pattern =
        texts == null && node.has("pattern") ? Pattern.compile(node.get("pattern").asText()) : null;
    format = node.path("format").asText(null);
    goType = texts == null ? GoType.of(node) : null;
    minimum = node.has("minimum") ? (Double) node.get("minimum").asDouble() : null;
    maximum = node.has("maximum") ? (Double) node.get("maximum").asDouble() : null;
    minLength = number(node, "minLength");
    maxLength = number(node, "maxLength");
    minItems = number(node, "minItems");
    maxItems = number(node, "maxItems");
    uniqueItems = node.path("uniqueItems").asBoolean();
    minProperties = number(node, "minProperties");
    maxProperties = number(node, "maxProperties");
    exclusiveMinimum = node.path("exclusiveMinimum").asBoolean();
    exclusiveMaximum = node.path("exclusiveMaximum").asBoolean();
    allOf = schemas(node.path("allOf"), texts);
    anyOf = schemas(node.path("anyOf"), texts);
    oneOf = schemas(node.path("oneOf"), texts);
    not = node.path("not").isObject() ? read(node.get("not"), texts) : null;
    listMapKeys = strings(node.path("x-kubernetes-list-map-keys"));
    defaultValue = node.get("default");
    preservesUnknownFields = node.path("x-kubernetes-preserve-unknown-fields").asBoolean();
    hasDefaults =
        defaultValue != null
            || properties.values().stream().anyMatch(property -> property.hasDefaults)
            || (additionalProperties != null && additionalProperties.hasDefaults)
            || (items != null && items.hasDefaults);
    hasGoTypes =
        goType != null
            || properties.values().stream().anyMatch(property -> property.hasGoTypes)
            || (additionalProperties != null && additionalProperties.hasGoTypes)
            || (items != null && items.hasGoTypes);
  }

  static Schema read(JsonNode node) {
    return new Schema(node, null);
  }

  /**
   * @param texts takes the place of Java's patterns; may be null
   */
  static Schema read(JsonNode node, Function<JsonNode, TextRule> texts) {
    return new Schema(node, texts);
  }

  private static Type type(JsonNode node) {
    if (node.path("x-kubernetes-int-or-string").asBoolean()) {
      return Type.INT_OR_STRING;
    }
    return switch (node.path("type").asText()) {
      case "object" -> Type.OBJECT;
      case "array" -> Type.ARRAY;
      case "string" -> Type.STRING;
      case "integer" -> Type.INTEGER;
      case "number" -> Type.NUMBER;
      case "boolean" -> Type.BOOLEAN;
      default -> Type.ANY;
    };
  }

  /** Null for none, as in nearly every schema. */
  private static List<Schema> schemas(JsonNode array, Function<JsonNode, TextRule> texts) {
    if (array.isEmpty()) {
      return null;
    }
    List<Schema> result = new ArrayList<>();
    array.forEach(element -> result.add(read(element, texts)));
    return result;
  }

  private static Long number(JsonNode node, String name) {
    return node.has(name) ? (Long) node.get(name).asLong() : null;
  }

  private static List<String> strings(JsonNode array) {
    List<String> result = new ArrayList<>();
    array.forEach(element -> result.add(element.asText()));
    return result;
  }
}
