package io.clusterapi.model.schema;

import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Durations as Go writes them, such as {@code 1h30m}. Go has no unit above the hour. */
public final class GoDuration {
  private static final String NUMBER = "(\\d+\\.?\\d*|\\.\\d+)";
  private static final Pattern PART = Pattern.compile(NUMBER + "(ns|us|µs|μs|ms|s|m|h)");
  private static final Pattern TEXT = Pattern.compile("[+-]?(?:(?:" + PART + ")+|0)");
  private static final Pattern DAYS = Pattern.compile(NUMBER + "d");
  private static final int LONGEST_TEXT = 64;
  private static final Map<String, BigDecimal> SECONDS =
      Map.of(
          "ns", new BigDecimal("0.000000001"),
          "us", new BigDecimal("0.000001"),
          "µs", new BigDecimal("0.000001"),
          "μs", new BigDecimal("0.000001"),
          "ms", new BigDecimal("0.001"),
          "s", BigDecimal.ONE,
          "m", BigDecimal.valueOf(60),
          "h", BigDecimal.valueOf(3600));

  /** Go counts nanoseconds in 64 bits, which last for 292 years. */
  private static final BigDecimal MOST_SECONDS = BigDecimal.valueOf(Long.MAX_VALUE, 9);

  private GoDuration() {}

  /** The seconds of a duration, even of one that is too long for Go; empty for another text. */
  public static Optional<BigDecimal> seconds(String text) {
    if (text.length() > LONGEST_TEXT || !TEXT.matcher(text).matches()) {
      return Optional.empty();
    }
    BigDecimal total = BigDecimal.ZERO;
    Matcher part = PART.matcher(text);
    while (part.find()) {
      total = total.add(new BigDecimal(part.group(1)).multiply(SECONDS.get(part.group(2))));
    }
    return Optional.of(text.startsWith("-") ? total.negate() : total);
  }

  /** Writes each number of days as hours: {@code 1d12h} becomes {@code 24h12h}. */
  public static String withDaysAsHours(String text) {
    return text.length() > LONGEST_TEXT
        ? text
        : DAYS.matcher(text)
            .replaceAll(days ->
                new BigDecimal(days.group(1)).multiply(BigDecimal.valueOf(24)).toPlainString()
                    + "h");
  }

  /** What the text must be for Go to read it; empty if it is. */
  public static Optional<String> problem(String text) {
    if (fits(text)) {
      return Optional.empty();
    }
    if (seconds(text).isPresent()) {
      return Optional.of("must be a duration of at most 292 years");
    }
    return Optional.of(
        fits(withDaysAsHours(text))
            ? "must be a duration without days, such as 24h"
            : "must be a duration such as 30s, 5m or 1m30s");
  }

  private static boolean fits(String text) {
    return seconds(text).filter(all -> all.abs().compareTo(MOST_SECONDS) <= 0).isPresent();
  }
}
