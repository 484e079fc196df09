package io.clusterapi.topology.template;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.clusterapi.topology.limit.BoundedPattern;
import io.clusterapi.topology.limit.Budget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Texts, their parts and regular expressions. */
final class TextFunctions {

  private TextFunctions() {}

  static void define(Functions.Definitions functions) {
    functions.add("print", 0, -1, args -> print(args.values()));
    functions.add("println", 0, -1, args -> joinWithSpaces(args.values()) + "\n");
    functions.add("printf", 1, -1, Formatting::printf);
    functions.add("upper", 1, 1, args -> args.text(0).toUpperCase(Locale.ROOT));
    functions.add("lower", 1, 1, args -> args.text(0).toLowerCase(Locale.ROOT));
    functions.add("trim", 1, 1, args -> args.text(0).strip());
    functions.add("trimAll trimall", 2, 2, args -> trim(haystack(args, 1), args.text(0)));
    functions.add(
        "trimPrefix",
        2,
        2,
        args ->
            args.text(1).startsWith(args.text(0))
                ? args.text(1).substring(args.text(0).length())
                : args.text(1));
    functions.add(
        "trimSuffix",
        2,
        2,
        args ->
            args.text(1).endsWith(args.text(0))
                ? args.text(1).substring(0, args.text(1).length() - args.text(0).length())
                : args.text(1));
    functions.add("nospace", 1, 1, args -> args.text(0).replaceAll("\\s+", ""));
    functions.add("replace", 3, 3, TextFunctions::replace);
    functions.add("contains", 2, 2, args -> haystack(args, 1).contains(args.text(0)));
    functions.add("hasPrefix", 2, 2, args -> args.text(1).startsWith(args.text(0)));
    functions.add("hasSuffix", 2, 2, args -> args.text(1).endsWith(args.text(0)));
    functions.add("trunc", 2, 2, args -> truncate(args.text(1), args.integer(0)));
    functions.add(
        "substr", 3, 3, args -> substring(args.text(2), args.integer(0), args.integer(1)));
    functions.add("repeat", 2, 2, TextFunctions::repeat);
    functions.add("indent", 2, 2, args -> indent(args));
    functions.add("nindent", 2, 2, args -> "\n" + indent(args));
    functions.add("quote", 0, -1, args -> quote(args.values(), true));
    functions.add("squote", 0, -1, args -> quote(args.values(), false));
    functions.add(
        "cat",
        0,
        -1,
        args -> joinWithSpaces(args.values().stream().filter(v -> v != null).toList()));
    functions.add("toString", 1, 1, args -> Values.text(args.any(0)));
    functions.add("join", 2, 2, TextFunctions::join);
    functions.add("splitList", 2, 2, args -> split(args, 1, -1));
    functions.add("split", 2, 2, args -> toNumberedMap(split(args, 1, -1)));
    functions.add("splitn", 3, 3, args -> toNumberedMap(split(args, 2, (int) args.integer(1))));
    functions.add("plural", 3, 3, args -> args.integer(2) == 1 ? args.text(0) : args.text(1));
    functions.add("regexMatch mustRegexMatch", 2, 2, args -> matcher(args, 0, 1).find());
    functions.add(
        "regexFind mustRegexFind",
        2,
        2,
        args -> {
          Matcher matcher = matcher(args, 0, 1);
          return matcher.find() ? matcher.group() : "";
        });
    functions.add("regexFindAll mustRegexFindAll", 3, 3, TextFunctions::findAll);
    functions.add("regexReplaceAll mustRegexReplaceAll", 3, 3, args -> replaceAll(args, false));
    functions.add(
        "regexReplaceAllLiteral mustRegexReplaceAllLiteral", 3, 3, args -> replaceAll(args, true));
    functions.add("regexSplit mustRegexSplit", 3, 3, TextFunctions::regexSplit);
    functions.add("regexQuoteMeta", 1, 1, args -> Pattern.quote(args.text(0)));
  }

  /** Go puts a space between two values if neither is a text. */
  static String print(List<Object> values) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < values.size(); i++) {
      if (i > 0 && !(values.get(i) instanceof String) && !(values.get(i - 1) instanceof String)) {
        text.append(' ');
      }
      text.append(Values.text(values.get(i)));
    }
    return text.toString();
  }

  private static String joinWithSpaces(List<Object> values) {
    return values.stream().map(Values::text).collect(Collectors.joining(" "));
  }

  private static String trim(String text, String characters) {
    int start = 0;
    int end = text.length();
    while (start < end && characters.indexOf(text.charAt(start)) >= 0) {
      start++;
    }
    while (end > start && characters.indexOf(text.charAt(end - 1)) >= 0) {
      end--;
    }
    return text.substring(start, end);
  }

  private static String truncate(String text, long length) {
    if (length < 0) {
      return text.length() + length > 0 ? text.substring((int) (text.length() + length)) : text;
    }
    return length < text.length() ? text.substring(0, (int) length) : text;
  }

  private static String substring(String text, long start, long end) {
    int from = (int) Math.max(0, Math.min(start, text.length()));
    int to = end < 0 || end > text.length() ? text.length() : (int) end;
    return from > to ? "" : text.substring(from, to);
  }

  /** The text in which argument 0 is searched. Counts the search at its worst. */
  private static String haystack(Arguments args, int i) {
    args.budget().spend((long) args.text(0).length() * args.text(i).length() / 4);
    return args.text(i);
  }

  private static String replace(Arguments args) {
    String text = haystack(args, 2);
    Budget.requireSize(Budget.countOccurrences(text, args.text(0)) * args.text(1).length());
    return text.replace(args.text(0), args.text(1));
  }

  private static String join(Arguments args) {
    List<String> parts = texts(args.any(1));
    Budget.requireSize((long) parts.size() * args.text(0).length());
    return String.join(args.text(0), parts);
  }

  private static Object repeat(Arguments args) {
    if (args.integer(0) < 0) {
      throw args.failure("expects a number of at least 0");
    }
    int times = (int) Math.min(args.integer(0), Integer.MAX_VALUE);
    Budget.requireSize((long) times * args.text(1).length());
    return args.text(1).repeat(times);
  }

  private static String indent(Arguments args) {
    String spaces = " ".repeat((int) Math.max(0, Math.min(args.integer(0), 1000)));
    Budget.requireSize(Budget.countOccurrences(args.text(1), "\n") * spaces.length());
    return spaces + args.text(1).replace("\n", "\n" + spaces);
  }

  private static String quote(List<Object> values, boolean asGo) {
    return values.stream()
        .filter(value -> value != null)
        .map(Values::text)
        .map(text -> asGo ? Formatting.quote(text) : "'" + text + "'")
        .collect(Collectors.joining(" "));
  }

  static List<String> texts(Object value) {
    if (value instanceof List<?> list) {
      return list.stream().filter(element -> element != null).map(Values::text).toList();
    }
    return value == null ? List.of() : List.of(Values.text(value));
  }

  private static List<Object> split(Arguments args, int i, int most) {
    String text = haystack(args, i);
    String separator = args.text(0);
    Budget.requireSize(Budget.countOccurrences(text, separator) * Budget.NODE);
    if (separator.isEmpty()) {
      return new ArrayList<>(Arrays.asList(text.split("")));
    }
    String[] parts = text.split(java.util.regex.Pattern.quote(separator), most);
    return new ArrayList<>(Arrays.asList(parts));
  }

  private static Map<String, Object> toNumberedMap(List<Object> parts) {
    Map<String, Object> map = new TreeMap<>();
    for (int i = 0; i < parts.size(); i++) {
      map.put("_" + i, parts.get(i));
    }
    return map;
  }

  private static Matcher matcher(Arguments args, int expression, int text) {
    return pattern(args, expression).matcher(args.text(text));
  }

  private static BoundedPattern pattern(Arguments args, int i) {
    try {
      return BoundedPattern.compile(args.text(i), args.budget());
    } catch (PatternSyntaxException e) {
      throw args.failure("expects a regular expression: " + e.getDescription());
    }
  }

  /** Finds the next match. Go skips an empty match that directly follows another match. */
  private static boolean findNext(Matcher matcher, int lastEnd) {
    return matcher.find() && (matcher.end() != lastEnd || matcher.find());
  }

  private static Object findAll(Arguments args) {
    Matcher matcher = matcher(args, 0, 1);
    List<Object> found = new ArrayList<>();
    for (int end = -1;
        found.size() != args.integer(2) && findNext(matcher, end);
        end = matcher.end()) {
      found.add(matcher.group());
      Budget.requireSize((long) found.size() * Budget.NODE);
    }
    return found;
  }

  private static Object regexSplit(Arguments args) {
    Matcher matcher = matcher(args, 0, 1);
    String text = args.text(1);
    List<Object> parts = new ArrayList<>();
    int start = 0;
    // An empty match at either end of the text divides nothing.
    while (parts.size() != args.integer(2) - 1
        && findNext(matcher, start)
        && matcher.start() < text.length()) {
      parts.add(text.substring(start, matcher.start()));
      Budget.requireSize((long) parts.size() * Budget.NODE);
      start = matcher.end();
    }
    parts.add(text.substring(start));
    return args.integer(2) == 0 ? List.of() : parts;
  }

  private static String replaceAll(Arguments args, boolean literal) {
    Matcher matcher = matcher(args, 0, 1);
    String text = args.text(1);
    StringBuilder result = new StringBuilder();
    int start = 0;
    for (int end = -1; findNext(matcher, end); end = start) {
      result.append(text, start, matcher.start());
      args.budget().spend(Budget.STEP + (long) Budget.NODE * args.text(2).length());
      result.append(literal ? args.text(2) : expand(args.text(2), matcher));
      Budget.requireSize(result.length());
      start = matcher.end();
    }
    return result.append(text.substring(start)).toString();
  }

  /** Expands {@code $1}, {@code ${1}} and {@code $$} as Go does. A missing group is empty. */
  private static String expand(String replacement, Matcher matcher) {
    StringBuilder result = new StringBuilder();
    int i = 0;
    while (i < replacement.length()) {
      char c = replacement.charAt(i);
      if (c != '$' || i + 1 == replacement.length()) {
        result.append(c);
        i++;
        continue;
      }
      if (replacement.charAt(i + 1) == '$') {
        result.append('$');
        i += 2;
        continue;
      }
      boolean braces = replacement.charAt(i + 1) == '{';
      int start = i + (braces ? 2 : 1);
      int end = start;
      while (end < replacement.length()
          && (Character.isLetterOrDigit(replacement.charAt(end))
              || replacement.charAt(end) == '_')) {
        end++;
      }
      if (end == start
          || (braces && (end == replacement.length() || replacement.charAt(end) != '}'))) {
        result.append(c);
        i++;
        continue;
      }
      result.append(group(replacement.substring(start, end), matcher));
      Budget.requireSize(result.length());
      i = braces ? end + 1 : end;
    }
    return result.toString();
  }

  private static String group(String name, Matcher matcher) {
    String found = null;
    if (name.matches("[0-9]{1,4}")) {
      int number = Integer.parseInt(name);
      found = number <= matcher.groupCount() ? matcher.group(number) : null;
    } else if (matcher.pattern().namedGroups().containsKey(name)) {
      found = matcher.group(name);
    }
    return found == null ? "" : found;
  }
}
