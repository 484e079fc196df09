package io.clusterapi.topology.template;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.LongBinaryOperator;
import java.util.stream.IntStream;

/** Whole numbers, decimal numbers and versions. */
final class NumberFunctions {
  private static final int LONGEST = 10_000;

  private NumberFunctions() {}

  static void define(Functions.Definitions all) {
    all.add("int int64", 1, 1, a -> a.integer(0));
    all.add(
        "atoi", 1, 1, a -> a.text(0).matches("[+-]?[0-9]{1,18}") ? Long.parseLong(a.text(0)) : 0L);
    all.add("float64", 1, 1, a -> a.number(0));
    all.add("toDecimal", 1, 1, NumberFunctions::octal);
    all.add("add", 1, -1, a -> folded(a, Long::sum));
    all.add("add1", 1, 1, a -> a.integer(0) + 1);
    all.add("sub", 2, 2, a -> a.integer(0) - a.integer(1));
    all.add("mul", 2, -1, a -> folded(a, (x, y) -> x * y));
    all.add("div", 2, 2, a -> a.integer(0) / divisor(a));
    all.add("mod", 2, 2, a -> a.integer(0) % divisor(a));
    all.add("max biggest", 1, -1, a -> folded(a, Math::max));
    all.add("min", 1, -1, a -> folded(a, Math::min));
    all.add("addf", 1, -1, a -> decimal(a, BigDecimal::add));
    all.add("add1f", 1, 1, a -> a.number(0) + 1);
    all.add("subf", 1, -1, a -> decimal(a, BigDecimal::subtract));
    all.add("mulf", 1, -1, a -> decimal(a, BigDecimal::multiply));
    all.add("divf", 1, -1, a -> decimal(a, (x, y) -> x.divide(y, 16, RoundingMode.HALF_UP)));
    all.add("maxf", 1, -1, a -> decimal(a, BigDecimal::max));
    all.add("minf", 1, -1, a -> decimal(a, BigDecimal::min));
    all.add("seq", 1, 3, NumberFunctions::sequence);
    all.add("floor", 1, 1, a -> Math.floor(a.number(0)));
    all.add("ceil", 1, 1, a -> Math.ceil(a.number(0)));
    all.add("round", 2, 3, NumberFunctions::rounded);
    all.add("until", 1, 1, a -> steps(a, 0, a.integer(0), a.integer(0) < 0 ? -1 : 1));
    all.add("untilStep", 3, 3, a -> steps(a, a.integer(0), a.integer(1), a.integer(2)));
    all.add("semver", 1, 1, a -> VersionRange.fields(a));
    all.add("semverCompare", 2, 2, a -> VersionRange.holds(a));
  }

  private static Object octal(Arguments a) {
    try {
      return Long.parseLong(Values.text(a.any(0)), 8);
    } catch (NumberFormatException e) {
      return 0L;
    }
  }

  private static Object folded(Arguments a, LongBinaryOperator operator) {
    long result = a.integer(0);
    for (int i = 1; i < a.size(); i++) {
      result = operator.applyAsLong(result, a.integer(i));
    }
    return result;
  }

  /** Sprig computes in decimal digits: 0.1 and 0.2 make 0.3. */
  private static Object decimal(Arguments a, BinaryOperator<BigDecimal> operator) {
    try {
      return IntStream.range(0, a.size())
          .mapToObj(i -> BigDecimal.valueOf(a.number(i)))
          .reduce(operator)
          .orElseThrow()
          .doubleValue();
    } catch (ArithmeticException | NumberFormatException e) {
      throw a.failure("gives no finite number");
    }
  }

  private static Object sequence(Arguments a) {
    long first = a.size() == 1 ? 1 : a.integer(0);
    long last = a.integer(a.size() - 1);
    long direction = last < first ? -1 : 1;
    return String.join(
        " ",
        TextFunctions.texts(
            steps(a, first, last + direction, a.size() == 3 ? a.integer(1) : direction)));
  }

  private static long divisor(Arguments a) {
    if (a.integer(1) == 0) {
      throw a.failure("cannot divide by 0");
    }
    return a.integer(1);
  }

  private static Object rounded(Arguments a) {
    double factor = Math.pow(10, a.integer(1));
    double up = a.size() > 2 ? a.number(2) : 0.5;
    double scaled = a.number(0) * factor;
    double whole = Math.floor(scaled);
    return (scaled - whole >= up ? whole + 1 : whole) / factor;
  }

  private static List<Object> steps(Arguments a, long start, long stop, long step) {
    List<Object> list = new ArrayList<>();
    if (step == 0 || (stop - start) / step > LONGEST) {
      throw a.failure("wants steps that end, at most " + LONGEST);
    }
    for (long i = start; step > 0 ? i < stop : i > stop; i += step) {
      list.add(i);
    }
    return list;
  }
}
