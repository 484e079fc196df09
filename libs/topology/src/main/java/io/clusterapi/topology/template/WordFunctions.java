package io.clusterapi.topology.template;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The case of words, and the parts of paths. */
final class WordFunctions {
  private WordFunctions() {}

  static void define(Functions.Definitions all) {
    all.add("title", 1, 1, a -> each(a.text(0), "(?<![\\pL\\d_])\\pL", WordFunctions::upper));
    all.add("untitle", 1, 1, a -> each(a.text(0), "(?<!\\S)\\pL", WordFunctions::lower));
    all.add(
        "swapcase",
        1,
        1,
        a -> each(a.text(0), "\\pL", c -> c.equals(upper(c)) ? lower(c) : upper(c)));
    all.add("initials", 1, 1, a -> a.text(0).strip().replaceAll("(\\S)\\S*\\s*", "$1"));
    all.add("snakecase", 1, 1, a -> separated(a.text(0), "_"));
    all.add("kebabcase", 1, 1, a -> separated(a.text(0), "-"));
    all.add(
        "camelcase",
        1,
        1,
        a ->
            each(
                each(a.text(0), "(?<=\\p{Lu})\\p{Lu}", WordFunctions::lower),
                "(^|[\\s_-])[\\pL\\d]",
                start -> upper(start.substring(start.length() - 1))));
    all.add(
        "abbrev",
        2,
        2,
        a ->
            a.integer(0) < 4 || a.text(1).length() <= a.integer(0)
                ? a.text(1)
                : a.text(1).substring(0, (int) a.integer(0) - 3) + "...");
    all.add("base osBase", 1, 1, a -> base(a.text(0)));
    all.add("dir osDir", 1, 1, a -> clean(a.text(0).substring(0, a.text(0).lastIndexOf('/') + 1)));
    all.add("ext osExt", 1, 1, a -> extension(a.text(0)));
    all.add("clean osClean", 1, 1, a -> clean(a.text(0)));
    all.add("isAbs osIsAbs", 1, 1, a -> a.text(0).startsWith("/"));
  }

  private static String each(String text, String expression, UnaryOperator<String> change) {
    return Pattern.compile(expression)
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(change.apply(found.group())));
  }

  private static String upper(String text) {
    return text.toUpperCase(Locale.ROOT);
  }

  private static String lower(String text) {
    return text.toLowerCase(Locale.ROOT);
  }

  private static String separated(String text, String separator) {
    return lower(
        text.replaceAll("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|[\\s_-]", separator));
  }

  private static String base(String path) {
    return Arrays.stream(path.split("/", -1))
        .filter(part -> !part.isEmpty())
        .reduce((first, second) -> second)
        .orElse(path.isEmpty() ? "." : "/");
  }

  private static String extension(String path) {
    int dot = path.lastIndexOf('.');
    return dot > path.lastIndexOf('/') ? path.substring(dot) : "";
  }

  private static String clean(String path) {
    String root = path.startsWith("/") ? "/" : "";
    Deque<String> parts = new ArrayDeque<>();
    for (String part : path.split("/", -1)) {
      if (part.equals("..") && !parts.isEmpty() && !parts.getLast().equals("..")) {
        parts.removeLast();
      } else if (part.equals("..") ? root.isEmpty() : !part.isEmpty() && !part.equals(".")) {
        parts.add(part);
      }
    }
    return root.isEmpty() && parts.isEmpty() ? "." : root + String.join("/", parts);
  }
}
