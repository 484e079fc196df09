package io.clusterapi.topology.cel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.common.values.NullValue;
import java.util.LinkedHashMap;
import java.util.Map;

/** Converts JSON to the values that CEL works with. */
public final class CelValues {
  private CelValues() {}

  /** The argument may be null. */
  public static Object of(JsonNode value) {
    if (value == null || value.isNull() || value.isMissingNode()) {
      return NullValue.NULL_VALUE;
    }
    if (value.isObject()) {
      Map<String, Object> fields = new LinkedHashMap<>();
      value.properties().forEach(field -> fields.put(field.getKey(), of(field.getValue())));
      return fields;
    }
    if (value.isArray()) {
      return value.valueStream().map(CelValues::of).toList();
    }
    if (value.isNumber()) {
      return value.isIntegralNumber() ? (Object) value.asLong() : (Object) value.asDouble();
    }
    return value.isBoolean() ? (Object) value.asBoolean() : value.asText();
  }
}
