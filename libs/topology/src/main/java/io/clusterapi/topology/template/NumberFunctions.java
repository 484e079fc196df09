package io.clusterapi.topology.template;

import io.clusterapi.topology.limit.Budget;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.LongBinaryOperator;
import java.util.stream.IntStream;

/** Whole numbers, decimal numbers and versions. */
final class NumberFunctions {
  private static final int MAX_STEPS = 10_000;

  private NumberFunctions() {}

  static void define(Functions.Definitions functions) {
    functions.add("int int64", 1, 1, args -> args.integer(0));
    functions.add(
        "atoi",
        1,
        1,
        args -> args.text(0).matches("[+-]?[0-9]{1,18}") ? Long.parseLong(args.text(0)) : 0L);
    functions.add("float64", 1, 1, args -> args.number(0));
    functions.add("toDecimal", 1, 1, NumberFunctions::octal);
    functions.add("add", 1, -1, args -> fold(args, Long::sum));
    functions.add("add1", 1, 1, args -> args.integer(0) + 1);
    functions.add("sub", 2, 2, args -> args.integer(0) - args.integer(1));
    functions.add("mul", 2, -1, args -> fold(args, (x, y) -> x * y));
    functions.add("div", 2, 2, args -> args.integer(0) / divisor(args));
    functions.add("mod", 2, 2, args -> args.integer(0) % divisor(args));
    functions.add("max biggest", 1, -1, args -> fold(args, Math::max));
    functions.add("min", 1, -1, args -> fold(args, Math::min));
    functions.add("addf", 1, -1, args -> decimal(args, BigDecimal::add));
    functions.add("add1f", 1, 1, args -> args.number(0) + 1);
    functions.add("subf", 1, -1, args -> decimal(args, BigDecimal::subtract));
    functions.add("mulf", 1, -1, args -> decimal(args, BigDecimal::multiply));
    functions.add(
        "divf", 1, -1, args -> decimal(args, (x, y) -> x.divide(y, 16, RoundingMode.HALF_UP)));
    functions.add("maxf", 1, -1, args -> decimal(args, BigDecimal::max));
    functions.add("minf", 1, -1, args -> decimal(args, BigDecimal::min));
    functions.add("seq", 1, 3, NumberFunctions::sequence);
    functions.add("floor", 1, 1, args -> Math.floor(args.number(0)));
    functions.add("ceil", 1, 1, args -> Math.ceil(args.number(0)));
    functions.add("round", 2, 3, NumberFunctions::round);
    functions.add(
        "until", 1, 1, args -> steps(args, 0, args.integer(0), args.integer(0) < 0 ? -1 : 1));
    functions.add(
        "untilStep", 3, 3, args -> steps(args, args.integer(0), args.integer(1), args.integer(2)));
    functions.add("semver", 1, 1, args -> VersionRange.parse(args));
    functions.add("semverCompare", 2, 2, args -> VersionRange.matches(args));
  }

  private static Object octal(Arguments args) {
    try {
      return Long.parseLong(Values.text(args.any(0)), 8);
    } catch (NumberFormatException _) {
      return 0L;
    }
  }

  private static Object fold(Arguments args, LongBinaryOperator operator) {
    long result = args.integer(0);
    for (int i = 1; i < args.size(); i++) {
      result = operator.applyAsLong(result, args.integer(i));
    }
    return result;
  }

  /** Sprig computes in decimal digits: 0.1 and 0.2 make 0.3. */
  private static Object decimal(Arguments args, BinaryOperator<BigDecimal> operator) {
    args.budget().spend(10L * Budget.STEP * args.size());
    try {
      return IntStream.range(0, args.size())
          .mapToObj(i -> BigDecimal.valueOf(args.number(i)))
          .reduce((left, right) -> requireFinite(operator.apply(left, right)))
          .orElseThrow()
          .doubleValue();
    } catch (ArithmeticException | NumberFormatException _) {
      throw args.failure("does not return a finite number");
    }
  }

  /** Rounds a result, so that a long chain of operations cannot grow its digits without end. */
  private static BigDecimal requireFinite(BigDecimal number) {
    if (!Double.isFinite(number.doubleValue())) {
      throw new ArithmeticException();
    }
    return number.doubleValue() == 0 ? BigDecimal.ZERO : number.round(MathContext.DECIMAL128);
  }

  private static Object sequence(Arguments args) {
    long first = args.size() == 1 ? 1 : args.integer(0);
    long last = args.integer(args.size() - 1);
    long direction = last < first ? -1 : 1;
    return String.join(
        " ",
        TextFunctions.texts(
            steps(args, first, last + direction, args.size() == 3 ? args.integer(1) : direction)));
  }

  private static long divisor(Arguments args) {
    if (args.integer(1) == 0) {
      throw args.failure("cannot divide by 0");
    }
    return args.integer(1);
  }

  private static Object round(Arguments args) {
    double factor = Math.pow(10, args.integer(1));
    double up = args.size() > 2 ? args.number(2) : 0.5;
    double scaled = args.number(0) * factor;
    double whole = Math.floor(scaled);
    return (scaled - whole >= up ? whole + 1 : whole) / factor;
  }

  private static List<Object> steps(Arguments args, long start, long stop, long step) {
    List<Object> list = new ArrayList<>();
    if (step == 0) {
      throw args.failure("expects a step other than 0");
    }
    for (long i = start; step > 0 ? i < stop : i > stop; i += step) {
      if (list.size() == MAX_STEPS) {
        throw args.failure("exceeds the limit of " + MAX_STEPS + " numbers");
      }
      list.add(i);
    }
    return list;
  }
}
