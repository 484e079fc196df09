package io.clusterapi.topology.template;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Comparisons, defaults and types. */
final class LogicFunctions {
  private LogicFunctions() {}

  static void define(Functions.Definitions all) {
    all.add("not", 1, 1, a -> !Values.isTrue(a.any(0)));
    all.add("eq", 2, -1, LogicFunctions::equalsAny);
    all.add("ne", 2, 2, a -> !same(a, 1));
    all.add("lt", 2, 2, a -> order(a) < 0);
    all.add("le", 2, 2, a -> order(a) <= 0);
    all.add("gt", 2, 2, a -> order(a) > 0);
    all.add("ge", 2, 2, a -> order(a) >= 0);
    all.add("empty", 1, 1, a -> !Values.isTrue(a.any(0)));
    all.add("default", 1, 2, a -> Values.isTrue(a.last()) || a.size() == 1 ? a.last() : a.any(0));
    all.add(
        "coalesce",
        0,
        -1,
        a -> a.values().stream().filter(Values::isTrue).findFirst().orElse(null));
    all.add("all", 0, -1, a -> a.values().stream().allMatch(Values::isTrue));
    all.add("any", 0, -1, a -> a.values().stream().anyMatch(Values::isTrue));
    all.add("ternary", 3, 3, a -> Values.isTrue(a.any(2)) ? a.any(0) : a.any(1));
    all.add(
        "fail",
        1,
        1,
        a -> {
          throw new TemplateFailure(a.line(), a.text(0));
        });
    all.add("kindOf", 1, 1, a -> kind(a.any(0)));
    all.add("kindIs", 2, 2, a -> a.text(0).equals(kind(a.any(1))));
    all.add("typeOf", 1, 1, a -> type(a.any(0)));
    all.add("typeIs typeIsLike", 2, 2, a -> a.text(0).equals(type(a.any(1))));
    all.add("deepEqual", 2, 2, a -> Objects.equals(plain(a.any(0)), plain(a.any(1))));
  }

  private static Object equalsAny(Arguments a) {
    for (int i = 1; i < a.size(); i++) {
      if (same(a, i)) {
        return true;
      }
    }
    return false;
  }

  /** What is absent equals only what is absent; a number is no text. */
  private static boolean same(Arguments a, int i) {
    Object one = a.any(0);
    Object other = a.any(i);
    if (one == null || other == null) {
      return one == other;
    }
    if (one instanceof Number left && other instanceof Number right) {
      return Double.compare(left.doubleValue(), right.doubleValue()) == 0;
    }
    if (!one.getClass().equals(other.getClass()) || one instanceof List || one instanceof Map) {
      throw a.failure(
          "cannot compare " + Values.described(one) + " with " + Values.described(other));
    }
    return one.equals(other);
  }

  private static int order(Arguments a) {
    if (a.any(0) instanceof Number left && a.any(1) instanceof Number right) {
      return Double.compare(left.doubleValue(), right.doubleValue());
    }
    if (a.any(0) instanceof String left && a.any(1) instanceof String right) {
      return left.compareTo(right);
    }
    throw a.failure(
        "cannot compare " + Values.described(a.any(0)) + " with " + Values.described(a.any(1)));
  }

  private static Object plain(Object value) {
    return value instanceof Long number ? (Object) number.doubleValue() : value;
  }

  /** Numbers of variables are float64 in Go, which reads them from JSON. */
  private static String kind(Object value) {
    if (value == null) {
      return "invalid";
    }
    if (value instanceof String) {
      return "string";
    }
    if (value instanceof Number) {
      return "float64";
    }
    if (value instanceof Boolean) {
      return "bool";
    }
    return value instanceof List ? "slice" : "map";
  }

  private static String type(Object value) {
    return switch (kind(value)) {
      case "invalid" -> "<nil>";
      case "slice" -> "[]interface {}";
      case "map" -> "map[string]interface {}";
      default -> kind(value);
    };
  }
}
