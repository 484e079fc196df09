package io.clusterapi.topology.template;

import io.clusterapi.topology.limit.Budget;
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

  static void define(Functions.Definitions functions) {
    addCaseFunction(
        functions,
        "title",
        args -> replaceEach(args.text(0), "(?<![\\pL\\d_])\\pL", WordFunctions::upper));
    addCaseFunction(
        functions,
        "untitle",
        args -> replaceEach(args.text(0), "(?<!\\S)\\pL", WordFunctions::lower));
    addCaseFunction(
        functions,
        "swapcase",
        args -> replaceEach(args.text(0), "\\pL", c -> c.equals(upper(c)) ? lower(c) : upper(c)));
    addCaseFunction(
        functions, "initials", args -> args.text(0).strip().replaceAll("(\\S)\\S*\\s*", "$1"));
    addCaseFunction(functions, "snakecase", args -> separateWords(args.text(0), "_"));
    addCaseFunction(functions, "kebabcase", args -> separateWords(args.text(0), "-"));
    addCaseFunction(
        functions,
        "camelcase",
        args ->
            replaceEach(
                replaceEach(args.text(0), "(?<=\\p{Lu})\\p{Lu}", WordFunctions::lower),
                "(^|[\\s_-])[\\pL\\d]",
                start -> upper(start.substring(start.length() - 1))));
    functions.add(
        "abbrev",
        2,
        2,
        args ->
            args.integer(0) < 4 || args.text(1).length() <= args.integer(0)
                ? args.text(1)
                : args.text(1).substring(0, (int) args.integer(0) - 3) + "...");
    functions.add("base osBase", 1, 1, args -> base(args.text(0)));
    functions.add(
        "dir osDir",
        1,
        1,
        args -> clean(args.text(0).substring(0, args.text(0).lastIndexOf('/') + 1)));
    functions.add("ext osExt", 1, 1, args -> extension(args.text(0)));
    functions.add("clean osClean", 1, 1, args -> clean(args.text(0)));
    functions.add("isAbs osIsAbs", 1, 1, args -> args.text(0).startsWith("/"));
  }

  /** These functions run regular expressions over each character of their text. */
  private static void addCaseFunction(
      Functions.Definitions functions, String name, Functions.Body body) {
    functions.add(
        name,
        1,
        1,
        args -> {
          args.budget().spend(2L * Budget.STEP * args.text(0).length());
          return body.apply(args);
        });
  }

  private static String replaceEach(String text, String expression, UnaryOperator<String> change) {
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

  private static String separateWords(String text, String separator) {
    return lower(
        text.replaceAll("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|[\\s_-]", separator));
  }

  private static String base(String path) {
    return Arrays.stream(path.split("/", -1))
        .filter(part -> !part.isEmpty())
        .reduce((_, second) -> second)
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
