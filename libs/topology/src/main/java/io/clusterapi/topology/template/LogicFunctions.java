package io.clusterapi.topology.template;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Comparisons, defaults and types. */
final class LogicFunctions {
  private LogicFunctions() {}

  static void define(Functions.Definitions functions) {
    functions.addShallow("not", 1, 1, args -> !Values.isTrue(args.any(0)));
    functions.add("eq", 2, -1, LogicFunctions::equalsAny);
    functions.add("ne", 2, 2, args -> !equalsFirst(args, 1));
    functions.add("lt", 2, 2, args -> compare(args) < 0);
    functions.add("le", 2, 2, args -> compare(args) <= 0);
    functions.add("gt", 2, 2, args -> compare(args) > 0);
    functions.add("ge", 2, 2, args -> compare(args) >= 0);
    functions.addShallow("empty", 1, 1, args -> !Values.isTrue(args.any(0)));
    functions.addShallow(
        "default",
        1,
        2,
        args -> Values.isTrue(args.last()) || args.size() == 1 ? args.last() : args.any(0));
    functions.addShallow(
        "coalesce",
        0,
        -1,
        args -> args.values().stream().filter(Values::isTrue).findFirst().orElse(null));
    functions.addShallow("all", 0, -1, args -> args.values().stream().allMatch(Values::isTrue));
    functions.addShallow("any", 0, -1, args -> args.values().stream().anyMatch(Values::isTrue));
    functions.addShallow(
        "ternary", 3, 3, args -> Values.isTrue(args.any(2)) ? args.any(0) : args.any(1));
    functions.add(
        "fail",
        1,
        1,
        args -> {
          throw new TemplateFailure(args.line(), args.text(0));
        });
    functions.addShallow("kindOf", 1, 1, args -> kind(args.any(0)));
    functions.addShallow("kindIs", 2, 2, args -> args.text(0).equals(kind(args.any(1))));
    functions.addShallow("typeOf", 1, 1, args -> type(args.any(0)));
    functions.addShallow("typeIs typeIsLike", 2, 2, args -> args.text(0).equals(type(args.any(1))));
    functions.add(
        "deepEqual",
        2,
        2,
        args -> Objects.equals(widenNumber(args.any(0)), widenNumber(args.any(1))));
  }

  private static Object equalsAny(Arguments args) {
    for (int i = 1; i < args.size(); i++) {
      if (equalsFirst(args, i)) {
        return true;
      }
    }
    return false;
  }

  /** An absent value equals only an absent value. A number cannot be compared with a text. */
  private static boolean equalsFirst(Arguments args, int i) {
    Object first = args.any(0);
    Object other = args.any(i);
    if (first == null || other == null) {
      return first == other;
    }
    if (first instanceof Number left && other instanceof Number right) {
      return Double.compare(left.doubleValue(), right.doubleValue()) == 0;
    }
    if (!first.getClass().equals(other.getClass())
        || first instanceof List
        || first instanceof Map) {
      throw args.failure(
          "cannot compare " + Values.describe(first) + " with " + Values.describe(other));
    }
    return first.equals(other);
  }

  private static int compare(Arguments args) {
    if (args.any(0) instanceof Number left && args.any(1) instanceof Number right) {
      return Double.compare(left.doubleValue(), right.doubleValue());
    }
    if (args.any(0) instanceof String left && args.any(1) instanceof String right) {
      return left.compareTo(right);
    }
    throw args.failure(
        "cannot compare " + Values.describe(args.any(0)) + " with " + Values.describe(args.any(1)));
  }

  private static Object widenNumber(Object value) {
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
