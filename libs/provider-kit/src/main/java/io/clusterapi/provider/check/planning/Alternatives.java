package io.clusterapi.provider.check.planning;

import java.util.Arrays;
import java.util.Comparator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects a few available values to suggest in place of an unavailable one. */
public final class Alternatives {
  private static final int MOST = 5;
  private static final Pattern NUMBER = Pattern.compile("\\d{1,12}");

  private Alternatives() {}

  /** Names with the longest common prefix come first, and among them the highest numbers. */
  public static Comparator<String> nearestTo(String wanted) {
    return Comparator.<String>comparingInt(name ->
            name.equals(wanted)
                ? Integer.MAX_VALUE
                : Arrays.mismatch(name.toCharArray(), wanted.toCharArray()))
        .thenComparing(Alternatives::padNumbers)
        .reversed();
  }

  /** The introduction and the first few names; empty if there are none. */
  public static String describe(String introduction, Stream<String> names) {
    String list = names.distinct().limit(MOST).collect(Collectors.joining(", "));
    return list.isEmpty() ? "" : introduction + list;
  }

  public static String suchAs(Stream<String> names) {
    return describe(", such as ", names);
  }

  private static String padNumbers(String name) {
    return NUMBER
        .matcher(name)
        .replaceAll(number -> "0".repeat(12 - number.group().length()) + number.group());
  }
}
