package io.clusterapi.topology.variable;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableMap;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.ListType;
import dev.cel.common.types.MapType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import io.clusterapi.topology.cel.CelFailure;
import io.clusterapi.topology.limit.Budget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The types and values that CEL sees for an OpenAPI schema, by the rules of Kubernetes. */
final class CelSchema implements CelTypeProvider {
  private static final Set<String> RESERVED =
      Set.of(
          "true",
          "false",
          "null",
          "in",
          "as",
          "break",
          "const",
          "continue",
          "else",
          "for",
          "function",
          "if",
          "import",
          "let",
          "loop",
          "package",
          "namespace",
          "return",
          "var",
          "void",
          "while");

  /** The CEL function that converts a text of each format. */
  private static final Map<String, String> CONVERSIONS =
      Map.of(
          "duration",
          "duration(self)",
          "date-time",
          "timestamp(self)",
          "date",
          "timestamp(self + 'T00:00:00Z')");

  private final ImmutableMap<String, CelType> structs;
  private final CelType self;

  CelSchema(JsonNode schema) {
    Map<String, CelType> declared = new HashMap<>();
    self = declareType(schema, declared);
    structs = ImmutableMap.copyOf(declared);
  }

  CelType self() {
    return self;
  }

  @Override
  public ImmutableCollection<CelType> types() {
    return structs.values();
  }

  @Override
  public Optional<CelType> findType(String name) {
    return Optional.ofNullable(structs.get(name));
  }

  private static CelType declareType(JsonNode schema, Map<String, CelType> structs) {
    if (schema.path("x-kubernetes-int-or-string").asBoolean()
        || schema.path("x-kubernetes-preserve-unknown-fields").asBoolean()) {
      return SimpleType.DYN;
    }
    return switch (schema.path("type").asText()) {
      case "boolean" -> SimpleType.BOOL;
      case "integer" -> SimpleType.INT;
      case "number" -> SimpleType.DOUBLE;
      case "array" -> ListType.create(declareType(schema.path("items"), structs));
      case "object" ->
          schema.has("additionalProperties")
              ? MapType.create(
                  SimpleType.STRING, declareType(schema.get("additionalProperties"), structs))
              : declareStruct(schema.path("properties"), structs);
      case "string" ->
          switch (schema.path("format").asText()) {
            case "duration" -> SimpleType.DURATION;
            case "date", "date-time" -> SimpleType.TIMESTAMP;
            default -> SimpleType.STRING;
          };
      default -> SimpleType.DYN;
    };
  }

  private static CelType declareStruct(JsonNode properties, Map<String, CelType> structs) {
    Map<String, CelType> fields = new HashMap<>();
    for (Map.Entry<String, JsonNode> property : properties.properties()) {
      CelType type = declareType(property.getValue(), structs);
      fields.put(property.getKey(), type);
      fields.put(escape(property.getKey()), type);
    }
    String name = "object" + structs.size();
    ImmutableMap<String, CelType> types = ImmutableMap.copyOf(fields);
    CelType struct =
        StructType.create(name, types.keySet(), field -> Optional.ofNullable(types.get(field)));
    structs.put(name, struct);
    return struct;
  }

  /** The name of a property in CEL: {@code max-pods} is {@code max__dash__pods}. */
  private static String escape(String property) {
    return RESERVED.contains(property)
        ? "__" + property + "__"
        : property
            .replace("__", "__underscores__")
            .replace(".", "__dot__")
            .replace("-", "__dash__")
            .replace("/", "__slash__");
  }

  /** The schema of a field of an object. */
  static JsonNode fieldSchema(JsonNode schema, String field) {
    JsonNode declared = schema.path("properties").path(field);
    return declared.isMissingNode() ? schema.path("additionalProperties") : declared;
  }

  /** Converts a value for CEL. The schema says whether {@code 1} is an integer or a double. */
  static Object toCel(JsonNode value, JsonNode schema, Budget budget) {
    budget.spend(Budget.NODE);
    if (value.isObject()) {
      Map<String, Object> map = new HashMap<>();
      for (Map.Entry<String, JsonNode> field : value.properties()) {
        Object converted = toCel(field.getValue(), fieldSchema(schema, field.getKey()), budget);
        map.put(field.getKey(), converted);
        if (schema.path("properties").has(field.getKey())) {
          map.put(escape(field.getKey()), converted);
        }
      }
      return map;
    }
    if (value.isArray()) {
      List<Object> list = new ArrayList<>();
      value.forEach(element -> list.add(toCel(element, schema.path("items"), budget)));
      return list;
    }
    if (value.isNumber()) {
      return schema.path("type").asText().equals("number") || !value.isIntegralNumber()
          ? (Object) value.asDouble()
          : (Object) value.asLong();
    }
    return value.isBoolean()
        ? (Object) value.asBoolean()
        : convertText(value.asText(), schema.path("format").asText(), budget);
  }

  private static Object convertText(String text, String format, Budget budget) {
    if (!CONVERSIONS.containsKey(format)) {
      return text;
    }
    try {
      return CelExpressions.evaluate(CONVERSIONS.get(format), Map.of("self", text), budget);
    } catch (CelFailure _) {
      return text; // A rule that uses the text as a time fails with its own message.
    }
  }
}
