package io.clusterapi.controlplane.backup;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the names in a plane's backup directory say. Pure. A backup is {@code TIME.capi}. Its {@code
 * .pending} file exists while it is written or deleted, and its {@code .sha256} file once it was
 * verified. A backup with neither was put there by someone else, like every other name. A backup
 * with an {@code .extra} file was taken for new keys, outside the schedule.
 */
record BackupFiles(Set<String> names) {
  static final String ARCHIVE = ".capi";
  static final String PENDING = ".capi.pending";
  static final String CHECKSUM = ".capi.sha256";
  static final String EXTRA = ".capi.extra";

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** The clock of an earlier leader may have been this far ahead. */
  private static final Duration SKEW = Duration.ofMinutes(5);

  static String name(Instant takenAt, String suffix) {
    return TIME.format(takenAt) + suffix;
  }

  /** The newest first. A backup from the future must not postpone or displace the real ones. */
  List<Instant> verified(Instant now) {
    return times(CHECKSUM)
        .filter(time -> has(time, ARCHIVE) && !time.isAfter(now.plus(SKEW)))
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  /**
   * The earlier extra backups, and the scheduled ones beyond the newest. The one just taken always
   * stays, and an extra one displaces no scheduled one.
   */
  List<Instant> expired(Instant justTaken, int keep) {
    List<Instant> others =
        verified(justTaken).stream().filter(time -> !time.equals(justTaken)).toList();
    Stream<Instant> scheduled =
        has(justTaken, EXTRA)
            ? Stream.empty()
            : others.stream().filter(time -> !has(time, EXTRA)).skip(keep - 1L);
    return Stream.concat(others.stream().filter(time -> has(time, EXTRA)), scheduled).toList();
  }

  List<Instant> pending() {
    return times(PENDING).sorted().toList();
  }

  boolean has(Instant takenAt, String suffix) {
    return names.contains(name(takenAt, suffix));
  }

  private Stream<Instant> times(String suffix) {
    return names.stream()
        .filter(name -> name.endsWith(suffix))
        .flatMap(name -> parse(name.substring(0, name.length() - suffix.length())).stream());
  }

  private static Optional<Instant> parse(String text) {
    try {
      return Optional.of(TIME.parse(text, Instant::from))
          .filter(time -> TIME.format(time).equals(text));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }
}
