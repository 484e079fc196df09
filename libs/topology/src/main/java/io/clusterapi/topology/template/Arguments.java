package io.clusterapi.topology.template;

import io.clusterapi.topology.limit.Budget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The arguments of a function call. A wrong type is refused, as Go's templates refuse it. */
record Arguments(String function, List<Object> values, int line, Budget budget) {

  int size() {
    return values.size();
  }

  Object any(int i) {
    return values.get(i);
  }

  String text(int i) {
    if (values.get(i) instanceof String text) {
      return text;
    }
    throw wrong(i, "a string");
  }

  /** A number, or a text that holds a number, as sprig converts them. Any other value is 0. */
  long integer(int i) {
    Object value = values.get(i);
    if (value instanceof Number number) {
      return number.longValue();
    }
    if (value instanceof Boolean flag) {
      return flag ? 1 : 0;
    }
    if (value instanceof String text) {
      try {
        return Values.number(text).longValue();
      } catch (NumberFormatException _) {
        return 0;
      }
    }
    return 0;
  }

  double number(int i) {
    Object value = values.get(i);
    if (value instanceof Number number) {
      return number.doubleValue();
    }
    if (value instanceof String text) {
      try {
        return text.isEmpty() ? 0 : Double.parseDouble(text.strip());
      } catch (NumberFormatException _) {
        return 0;
      }
    }
    return value instanceof Boolean flag && flag ? 1 : 0;
  }

  /** A copy of the list, which the function may change. */
  List<Object> list(int i) {
    if (values.get(i) instanceof List<?> list) {
      return new ArrayList<>(list);
    }
    throw wrong(i, "a list");
  }

  @SuppressWarnings("unchecked")
  Map<String, Object> map(int i) {
    if (values.get(i) instanceof Map<?, ?> map) {
      return (Map<String, Object>) map;
    }
    if (values.get(i) == null) {
      return new TreeMap<>();
    }
    throw wrong(i, "a map");
  }

  /** A copy of the arguments from index {@code i} on. */
  List<Object> from(int i) {
    return new ArrayList<>(values.subList(i, values.size()));
  }

  /** The size of all arguments, and of a value that is made of them. */
  long totalSize() {
    return budget.measure(values);
  }

  Object last() {
    return values.getLast();
  }

  TemplateFailure wrong(int i, String wanted) {
    return failure(
        "expects "
            + wanted
            + " as argument "
            + (i + 1)
            + ", found "
            + Values.describe(values.get(i)));
  }

  TemplateFailure failure(String problem) {
    return new TemplateFailure(line, function + " " + problem);
  }
}
