package io.clusterapi.cluster.history;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes the times of the history's API. They have a precision of milliseconds. */
public final class Times {
  private static final DateTimeFormatter FORMAT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private static final Pattern AGO =
      Pattern.compile("(?:(\\d{1,5})d)?(?:(\\d{1,6})h)?(?:(\\d{1,7})m)?(?:(\\d{1,9})s)?");

  private static final long[] SECONDS = {86_400, 3_600, 60, 1};
  private static final String UNITS = "dhms";

  private Times() {}

  /** Reads a time in RFC 3339, or a duration before now such as {@code 1h30m}. */
  public static Optional<Instant> parse(String text, Instant now) {
    Matcher ago = AGO.matcher(text);
    if (!text.isEmpty() && ago.matches()) {
      long seconds = 0;
      for (int unit = 0; unit < SECONDS.length; unit++) {
        String number = ago.group(unit + 1);
        seconds += number == null ? 0 : Long.parseLong(number) * SECONDS[unit];
      }
      return Optional.of(now.minusSeconds(seconds).truncatedTo(ChronoUnit.MILLIS));
    }
    try {
      return Optional.of(OffsetDateTime.parse(text))
          .filter(time -> time.getYear() >= 1 && time.getYear() <= 9999)
          .map(time -> time.toInstant().truncatedTo(ChronoUnit.MILLIS));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  public static String format(Instant time) {
    return FORMAT.format(time);
  }

  /** Writes a duration as {@link #parse} reads it. */
  public static String format(Duration duration) {
    StringBuilder text = new StringBuilder();
    long rest = duration.toSeconds();
    for (int unit = 0; unit < SECONDS.length; unit++) {
      if (rest >= SECONDS[unit]) {
        text.append(rest / SECONDS[unit]).append(UNITS.charAt(unit));
        rest %= SECONDS[unit];
      }
    }
    return text.toString();
  }

  public static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }
}
