package io.clusterapi.topology.template;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Texts, their parts and regular expressions. */
final class TextFunctions {
  private static final int LONGEST_REPEAT = 1_000_000;

  private TextFunctions() {}

  static void define(Functions.Definitions all) {
    all.add("print", 0, -1, a -> print(a.values()));
    all.add("println", 0, -1, a -> joined(a.values()) + "\n");
    all.add("printf", 1, -1, Formatting::printf);
    all.add("upper", 1, 1, a -> a.text(0).toUpperCase(Locale.ROOT));
    all.add("lower", 1, 1, a -> a.text(0).toLowerCase(Locale.ROOT));
    all.add("trim", 1, 1, a -> a.text(0).strip());
    all.add("trimAll trimall", 2, 2, a -> trim(a.text(1), a.text(0)));
    all.add(
        "trimPrefix",
        2,
        2,
        a -> a.text(1).startsWith(a.text(0)) ? a.text(1).substring(a.text(0).length()) : a.text(1));
    all.add(
        "trimSuffix",
        2,
        2,
        a ->
            a.text(1).endsWith(a.text(0))
                ? a.text(1).substring(0, a.text(1).length() - a.text(0).length())
                : a.text(1));
    all.add("nospace", 1, 1, a -> a.text(0).replaceAll("\\s+", ""));
    all.add("replace", 3, 3, a -> a.text(2).replace(a.text(0), a.text(1)));
    all.add("contains", 2, 2, a -> a.text(1).contains(a.text(0)));
    all.add("hasPrefix", 2, 2, a -> a.text(1).startsWith(a.text(0)));
    all.add("hasSuffix", 2, 2, a -> a.text(1).endsWith(a.text(0)));
    all.add("trunc", 2, 2, a -> truncated(a.text(1), a.integer(0)));
    all.add("substr", 3, 3, a -> part(a.text(2), a.integer(0), a.integer(1)));
    all.add("repeat", 2, 2, TextFunctions::repeated);
    all.add("indent", 2, 2, a -> indented(a));
    all.add("nindent", 2, 2, a -> "\n" + indented(a));
    all.add("quote", 0, -1, a -> quoted(a.values(), true));
    all.add("squote", 0, -1, a -> quoted(a.values(), false));
    all.add("cat", 0, -1, a -> joined(a.values().stream().filter(v -> v != null).toList()));
    all.add("toString", 1, 1, a -> Values.text(a.any(0)));
    all.add("join", 2, 2, a -> String.join(a.text(0), texts(a.any(1))));
    all.add("splitList", 2, 2, a -> split(a.text(1), a.text(0), -1));
    all.add("split", 2, 2, a -> numbered(split(a.text(1), a.text(0), -1)));
    all.add("splitn", 3, 3, a -> numbered(split(a.text(2), a.text(0), (int) a.integer(1))));
    all.add("plural", 3, 3, a -> a.integer(2) == 1 ? a.text(0) : a.text(1));
    all.add("regexMatch mustRegexMatch", 2, 2, a -> matcher(a, 0, 1).find());
    all.add(
        "regexFind mustRegexFind",
        2,
        2,
        a -> {
          Matcher matcher = matcher(a, 0, 1);
          return matcher.find() ? matcher.group() : "";
        });
    all.add("regexFindAll mustRegexFindAll", 3, 3, TextFunctions::findAll);
    all.add("regexReplaceAll mustRegexReplaceAll", 3, 3, a -> replaceAll(a, false));
    all.add("regexReplaceAllLiteral mustRegexReplaceAllLiteral", 3, 3, a -> replaceAll(a, true));
    all.add("regexSplit mustRegexSplit", 3, 3, TextFunctions::regexSplit);
    all.add("regexQuoteMeta", 1, 1, a -> Pattern.quote(a.text(0)));
  }

  /** Go puts a space between two values of which neither is a text. */
  private static String print(List<Object> values) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < values.size(); i++) {
      if (i > 0 && !(values.get(i) instanceof String) && !(values.get(i - 1) instanceof String)) {
        text.append(' ');
      }
      text.append(Values.text(values.get(i)));
    }
    return text.toString();
  }

  private static String joined(List<Object> values) {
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

  private static String truncated(String text, long length) {
    if (length < 0) {
      return text.length() + length > 0 ? text.substring((int) (text.length() + length)) : text;
    }
    return length < text.length() ? text.substring(0, (int) length) : text;
  }

  private static String part(String text, long start, long end) {
    int from = (int) Math.max(0, Math.min(start, text.length()));
    int to = end < 0 || end > text.length() ? text.length() : (int) end;
    return from > to ? "" : text.substring(from, to);
  }

  private static Object repeated(Arguments a) {
    long times = a.integer(0);
    if (times < 0 || times * a.text(1).length() > LONGEST_REPEAT) {
      throw a.failure("wants a number of at least 0 and gives at most 1000000 characters");
    }
    return a.text(1).repeat((int) times);
  }

  private static String indented(Arguments a) {
    String spaces = " ".repeat((int) Math.max(0, Math.min(a.integer(0), 1000)));
    return spaces + a.text(1).replace("\n", "\n" + spaces);
  }

  private static String quoted(List<Object> values, boolean asGo) {
    return values.stream()
        .filter(value -> value != null)
        .map(Values::text)
        .map(text -> asGo ? Formatting.quoted(text) : "'" + text + "'")
        .collect(Collectors.joining(" "));
  }

  static List<String> texts(Object value) {
    if (value instanceof List<?> list) {
      return list.stream().filter(one -> one != null).map(Values::text).toList();
    }
    return value == null ? List.of() : List.of(Values.text(value));
  }

  private static List<Object> split(String text, String separator, int most) {
    if (separator.isEmpty()) {
      return new ArrayList<>(Arrays.asList(text.split("")));
    }
    String[] parts = text.split(java.util.regex.Pattern.quote(separator), most);
    return new ArrayList<>(Arrays.asList(parts));
  }

  private static Map<String, Object> numbered(List<Object> parts) {
    Map<String, Object> map = new TreeMap<>();
    for (int i = 0; i < parts.size(); i++) {
      map.put("_" + i, parts.get(i));
    }
    return map;
  }

  private static Matcher matcher(Arguments a, int expression, int text) {
    return pattern(a, expression).matcher(a.text(text));
  }

  private static Pattern pattern(Arguments a, int i) {
    try {
      return Pattern.compile(a.text(i));
    } catch (PatternSyntaxException e) {
      throw a.failure("wants a regular expression: " + e.getDescription());
    }
  }

  /** Finds the next match. Go skips an empty one right behind the one before. */
  private static boolean next(Matcher matcher, int lastEnd) {
    return matcher.find() && (matcher.end() != lastEnd || matcher.find());
  }

  private static Object findAll(Arguments a) {
    Matcher matcher = matcher(a, 0, 1);
    List<Object> found = new ArrayList<>();
    for (int end = -1; found.size() != a.integer(2) && next(matcher, end); end = matcher.end()) {
      found.add(matcher.group());
    }
    return found;
  }

  private static Object regexSplit(Arguments a) {
    Matcher matcher = matcher(a, 0, 1);
    String text = a.text(1);
    List<Object> parts = new ArrayList<>();
    int start = 0;
    // An empty match at either end of the text divides nothing.
    while (parts.size() != a.integer(2) - 1
        && next(matcher, start)
        && matcher.start() < text.length()) {
      parts.add(text.substring(start, matcher.start()));
      start = matcher.end();
    }
    parts.add(text.substring(start));
    return a.integer(2) == 0 ? List.of() : parts;
  }

  private static String replaceAll(Arguments a, boolean literal) {
    Matcher matcher = matcher(a, 0, 1);
    String text = a.text(1);
    StringBuilder result = new StringBuilder();
    int start = 0;
    for (int end = -1; next(matcher, end); end = start) {
      result.append(text, start, matcher.start());
      result.append(literal ? a.text(2) : expanded(a.text(2), matcher));
      start = matcher.end();
    }
    return result.append(text.substring(start)).toString();
  }

  /**
   * {@code $1}, {@code ${1}} and {@code $$} as Go reads them; a group that is not there is empty.
   */
  private static String expanded(String replacement, Matcher matcher) {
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
