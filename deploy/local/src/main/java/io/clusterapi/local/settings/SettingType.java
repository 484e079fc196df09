package io.clusterapi.local.settings;

import io.clusterapi.model.conversion.Durations;
import java.net.URL;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * The values that a setting takes, as a line of {@code types.txt} describes them.
 *
 * @param arguments the limits of a number or a duration, or the choices
 */
public record SettingType(Kind kind, List<String> arguments) {
  /** A {@code FILE} is read by a service. A {@code DIRECTORY} is written by one. */
  public enum Kind {
    TEXT,
    SECRET,
    FILE,
    DIRECTORY,
    URL,
    BOOLEAN,
    NUMBER,
    DURATION,
    CHOICE
  }

  static SettingType parse(String line) {
    List<String> words = List.of(line.split(" "));
    return new SettingType(
        Kind.valueOf(words.getFirst().toUpperCase(Locale.ROOT)), words.subList(1, words.size()));
  }

  boolean accepts(String value) {
    return switch (kind) {
      case TEXT, SECRET -> value.indexOf(0) < 0;
      case FILE, DIRECTORY -> value.chars().noneMatch(Character::isISOControl);
      case URL -> value.matches("(?i)https?://[^\\s/:]\\S*");
      case BOOLEAN -> value.matches("(?i)true|false");
      case CHOICE -> arguments.stream().anyMatch(value::equalsIgnoreCase);
      case NUMBER -> value.matches("[-+]?\\d{1,18}") && isWithinLimits(value, Long::parseLong);
      case DURATION -> seconds(value) >= 0 && isWithinLimits(value, SettingType::seconds);
    };
  }

  /** Completes the sentence "Set it to". */
  String describe() {
    return switch (kind) {
      case TEXT, SECRET -> "a string without a NUL character";
      case FILE, DIRECTORY -> "a path without control characters";
      case URL -> "a URL that begins with https:// or http://";
      case BOOLEAN -> "true or false";
      case CHOICE -> "one of " + String.join(", ", arguments);
      case NUMBER -> "a whole number" + describeLimits();
      case DURATION -> "a duration" + describeLimits() + ", such as 90S, 5M or 6H";
    };
  }

  /** Whether a message may quote the value. A URL or a misplaced text may hold a password. */
  boolean isQuotable() {
    return Set.of(Kind.BOOLEAN, Kind.CHOICE, Kind.NUMBER, Kind.DURATION).contains(kind);
  }

  private String describeLimits() {
    return switch (arguments.size()) {
      case 0 -> "";
      case 1 -> " of at least " + arguments.get(0);
      default -> " from %s to %s".formatted(arguments.get(0), arguments.get(1));
    };
  }

  private boolean isWithinLimits(String value, ToLongFunction<String> measure) {
    long amount = measure.applyAsLong(value);
    return (arguments.isEmpty() || amount >= measure.applyAsLong(arguments.get(0)))
        && (arguments.size() < 2 || amount <= measure.applyAsLong(arguments.get(1)));
  }

  /** Negative for a text that is no duration. */
  private static long seconds(String text) {
    String units = text.toLowerCase(Locale.ROOT).replaceFirst("^p(\\d+d)?t?", "$1");
    return Durations.parse(units.matches("\\d+") ? units + "s" : units).orElse(-1);
  }
}
