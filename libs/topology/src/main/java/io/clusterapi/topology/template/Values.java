package io.clusterapi.topology.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The values of templates: null, Boolean, Long, Double, String, List, and Map with sorted text
 * keys.
 */
final class Values {
  /** Parsing takes quadratic time, and no number of Go has more significant digits. */
  private static final int MAX_NUMBER_LENGTH = 400;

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

  /** Go's truth: an absent, false, zero or empty value is not true. */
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

  /** Formats a value as Go's {@code %v} does. */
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
   * Parses a number as Go does: {@code 010} is octal.
   *
   * @throws NumberFormatException if the text is no number
   */
  static Number number(String literal) {
    if (literal.length() > MAX_NUMBER_LENGTH) {
      throw new NumberFormatException();
    }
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

  /** The elements that {@code range} visits, each with its index or key. */
  static Iterator<Map.Entry<Object, Object>> elements(Object value, int line) {
    if (value instanceof List<?> list) {
      return IntStream.range(0, list.size()).mapToObj(i -> entry((long) i, list.get(i))).iterator();
    }
    if (value instanceof Map<?, ?> map) {
      // A copy, because the loop may change the map.
      return map.entrySet().stream()
          .map(field -> entry(field.getKey(), field.getValue()))
          .toList()
          .iterator();
    }
    if (value instanceof Long count) {
      return LongStream.range(0, count).mapToObj(i -> entry(i, i)).iterator();
    }
    if (value != null) {
      throw new TemplateFailure(line, "range expects a list or a map, found " + describe(value));
    }
    return Collections.emptyIterator();
  }

  private static Map.Entry<Object, Object> entry(Object key, Object value) {
    return new SimpleEntry<>(key, value);
  }

  /** Names the type of a value. Messages never show the value, which may be secret. */
  static String describe(Object value) {
    if (value == null) {
      return "nothing";
    }
    if (value instanceof String) {
      return "a string";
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
