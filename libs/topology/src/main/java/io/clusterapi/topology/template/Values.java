package io.clusterapi.topology.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Values of templates: null, Boolean, Long, Double, String, List, and Map with text keys in their
 * order.
 */
final class Values {
  private Values() {}

  static Object of(JsonNode node) {
    if (node.isObject()) {
      Map<String, Object> map = new TreeMap<>();
      node.properties().forEach(field -> map.put(field.getKey(), of(field.getValue())));
      return map;
    }
    if (node.isArray()) {
      List<Object> list = new ArrayList<>();
      node.forEach(element -> list.add(of(element)));
      return list;
    }
    if (node.isIntegralNumber()) {
      return node.asLong();
    }
    if (node.isNumber()) {
      return node.asDouble();
    }
    if (node.isBoolean()) {
      return node.asBoolean();
    }
    return node.isTextual() ? node.asText() : null;
  }

  static JsonNode tree(Object value) {
    JsonNodeFactory json = JsonNodeFactory.instance;
    if (value instanceof Map<?, ?> map) {
      ObjectNode object = json.objectNode();
      map.forEach((key, field) -> object.set(String.valueOf(key), tree(field)));
      return object;
    }
    if (value instanceof List<?> list) {
      ArrayNode array = json.arrayNode();
      list.forEach(element -> array.add(tree(element)));
      return array;
    }
    if (value instanceof Long number) {
      return json.numberNode(number);
    }
    if (value instanceof Double number) {
      return isWhole(number) ? json.numberNode(number.longValue()) : json.numberNode(number);
    }
    if (value instanceof Boolean flag) {
      return json.booleanNode(flag);
    }
    return value == null ? json.nullNode() : json.textNode(text(value));
  }

  /** Go's notion: what is absent, false, zero or empty is not true. */
  static boolean isTrue(Object value) {
    if (value instanceof Boolean flag) {
      return flag;
    }
    if (value instanceof String text) {
      return !text.isEmpty();
    }
    if (value instanceof Number number) {
      return number.doubleValue() != 0;
    }
    if (value instanceof List<?> list) {
      return !list.isEmpty();
    }
    return value instanceof Map<?, ?> map ? !map.isEmpty() : value != null;
  }

  /** As Go writes a value with {@code %v}. */
  static String text(Object value) {
    if (value instanceof Double number) {
      return isWhole(number) ? Long.toString(number.longValue()) : decimal(number);
    }
    if (value instanceof VersionRange.Version version) {
      return version.text();
    }
    if (value instanceof List<?> list) {
      return "[" + String.join(" ", list.stream().map(Values::text).toList()) + "]";
    }
    if (value instanceof Map<?, ?> map) {
      return "map["
          + String.join(
              " ", map.entrySet().stream().map(e -> e.getKey() + ":" + text(e.getValue())).toList())
          + "]";
    }
    return value == null ? "<nil>" : value.toString();
  }

  private static String decimal(double number) {
    if (!Double.isFinite(number)) {
      return Double.toString(number);
    }
    BigDecimal exact = BigDecimal.valueOf(number).stripTrailingZeros();
    int exponent = exact.precision() - exact.scale() - 1;
    return exponent >= -4 && exponent < 6
        ? exact.toPlainString()
        : exact.movePointLeft(exponent).toPlainString()
            + String.format(Locale.ROOT, "e%+03d", exponent);
  }

  /**
   * A number as Go writes it: {@code 010} is octal.
   *
   * @throws NumberFormatException if it is none
   */
  static Number number(String literal) {
    String text = literal.replace("_", "").toLowerCase(Locale.ROOT);
    if (text.matches("[+-]?0b[01]+")) {
      return Long.parseLong(text.replace("0b", ""), 2);
    }
    if (text.matches("[+-]?(0x[0-9a-f]+|(0o)?[0-9]+)")) {
      return Long.decode(text.replace("0o", "0"));
    }
    return new BigDecimal(text).doubleValue();
  }

  private static boolean isWhole(double number) {
    return number == Math.rint(number) && Math.abs(number) < 1e15;
  }

  /** What range goes through, with index or key. */
  static List<Map.Entry<Object, Object>> elements(Object value, int line) {
    List<Map.Entry<Object, Object>> elements = new ArrayList<>();
    if (value instanceof List<?> list) {
      for (Object element : list) {
        elements.add(new SimpleEntry<>((long) elements.size(), element));
      }
    } else if (value instanceof Map<?, ?> map) {
      map.forEach((key, field) -> elements.add(new SimpleEntry<>(key, field)));
    } else if (value instanceof Long number) {
      for (long i = 0; i < Math.min(number, 100_000); i++) {
        elements.add(new SimpleEntry<>(i, i));
      }
    } else if (value != null) {
      throw new TemplateFailure(
          line, "range goes through lists and maps, found " + described(value));
    }
    return elements;
  }

  /** The type in words: values may be secret. */
  static String described(Object value) {
    if (value == null) {
      return "nothing";
    }
    if (value instanceof String) {
      return "a text";
    }
    if (value instanceof Number) {
      return "a number";
    }
    if (value instanceof Boolean) {
      return "a boolean";
    }
    return value instanceof List ? "a list" : "a map";
  }
}
