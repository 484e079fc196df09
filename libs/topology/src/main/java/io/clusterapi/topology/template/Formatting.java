package io.clusterapi.topology.template;

import io.clusterapi.topology.limit.Budget;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Go's {@code printf}, with the verbs that make sense for values of variables. */
final class Formatting {
  private static final Pattern VERB =
      Pattern.compile(
          "%([-+# 0]*)([0-9]*)(?:\\.([0-9]*))?(?:\\[(?<index>[1-9][0-9]?)])?(?<verb>[a-zA-Z%])");

  private Formatting() {}

  static Object printf(Arguments args) {
    Matcher verb = VERB.matcher(args.text(0));
    StringBuilder text = new StringBuilder();
    int written = 0;
    int next = 1;
    boolean indexed = false;
    while (verb.find()) {
      text.append(args.text(0).substring(written, verb.start()));
      written = verb.end();
      if (verb.group("verb").equals("%")) {
        text.append('%');
        continue;
      }
      if (verb.group("index") != null) {
        next = number(verb.group("index"));
        indexed = true;
      }
      if (next >= args.size()) {
        throw args.failure("has more format verbs than values");
      }
      args.budget().spend(5L * Budget.STEP);
      text.append(pad(verb, format(verb, args, next++)));
      Budget.requireSize(text.length());
    }
    if (next < args.size() && !indexed) {
      throw args.failure("has more values than format verbs");
    }
    return text.append(args.text(0).substring(written)).toString();
  }

  private static String format(Matcher verb, Arguments args, int i) {
    Object value = args.any(i);
    if (value == null) {
      return verb.group("verb").equals("v") ? "<nil>" : "%!" + verb.group("verb") + "(<nil>)";
    }
    int precision = verb.group(3) == null ? 6 : Math.min(number(verb.group(3)), 50);
    return switch (verb.group("verb")) {
      case "v", "s" -> {
        String text = Values.text(value);
        yield verb.group(3) != null && value instanceof String
            ? text.substring(0, Math.min(text.length(), number(verb.group(3))))
            : text;
      }
      case "q" ->
          value instanceof List
              ? Values.text(TextFunctions.texts(value).stream().map(Formatting::quote).toList())
              : quote(args.text(i));
      case "d" -> addSign(verb, whole(args, i), Long.toString(whole(args, i)));
      case "x" ->
          value instanceof String text
              ? HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8))
              : Long.toString(whole(args, i), 16);
      case "X" -> Long.toString(whole(args, i), 16).toUpperCase(Locale.ROOT);
      case "o" -> Long.toString(whole(args, i), 8);
      case "b" -> Long.toString(whole(args, i), 2);
      case "f", "F" ->
          new BigDecimal(finite(args, i))
              .setScale(precision, RoundingMode.HALF_EVEN)
              .toPlainString();
      case "e" -> String.format(Locale.ROOT, "%." + precision + "e", finite(args, i));
      case "g" -> Values.text(finite(args, i));
      case "t" -> {
        if (!(value instanceof Boolean)) {
          throw args.wrong(i, "a boolean");
        }
        yield value.toString();
      }
      default -> throw args.failure("does not support %" + verb.group("verb"));
    };
  }

  private static String addSign(Matcher verb, long number, String text) {
    return verb.group(1).contains("+") && number >= 0 ? "+" + text : text;
  }

  private static double finite(Arguments args, int i) {
    if (args.any(i) instanceof Number number && Double.isFinite(number.doubleValue())) {
      return number.doubleValue();
    }
    throw args.wrong(i, "a number");
  }

  private static long whole(Arguments args, int i) {
    if (args.any(i) instanceof Number number) {
      return number.longValue();
    }
    throw args.wrong(i, "a number");
  }

  private static String pad(Matcher verb, String text) {
    int width = verb.group(2).isEmpty() ? 0 : Math.min(number(verb.group(2)), 1000);
    int missing = width - text.length();
    if (missing <= 0) {
      return text;
    }
    if (verb.group(1).contains("-")) {
      return text + " ".repeat(missing);
    }
    boolean zeros = verb.group(1).contains("0") && "dxXobfFe".contains(verb.group("verb"));
    if (zeros && text.startsWith("-")) {
      return "-" + "0".repeat(missing) + text.substring(1);
    }
    return (zeros ? "0" : " ").repeat(missing) + text;
  }

  private static int number(String digits) {
    return digits.isEmpty()
        ? 0
        : Integer.parseInt(digits.substring(0, Math.min(6, digits.length())));
  }

  /** Puts a text in double quotes as Go does. YAML and JSON read the result as the same text. */
  static String quote(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    text.codePoints()
        .forEach(c -> {
          switch (c) {
            case '"' -> quoted.append("\\\"");
            case '\\' -> quoted.append("\\\\");
            case '\n' -> quoted.append("\\n");
            case '\t' -> quoted.append("\\t");
            case '\r' -> quoted.append("\\r");
            default -> {
              if (c < 0x20 || c == 0x7f) {
                quoted.append(String.format(Locale.ROOT, "\\x%02x", c));
              } else {
                quoted.appendCodePoint(c);
              }
            }
          }
        });
    return quoted.append('"').toString();
  }
}
