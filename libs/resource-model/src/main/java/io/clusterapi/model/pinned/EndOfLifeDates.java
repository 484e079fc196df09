package io.clusterapi.model.pinned;

import io.clusterapi.model.ManagedService;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** When the support of each Kubernetes minor version ends: the pinned dates, and the user's. */
public final class EndOfLifeDates {
  public static final String SETTING = "capi.kubernetes.end-of-life";

  private static final Pattern ENTRY =
      Pattern.compile("(?:([A-Za-z]+)/)?v?(1\\.\\d{1,4})(?:\\.x)?=(\\d{4}-\\d\\d-\\d\\d)");
  private static final Pattern MINOR = Pattern.compile("v?(1\\.\\d{1,4})(?!\\d)");

  private final Map<String, LocalDate> dates = new HashMap<>();

  /**
   * @param entries of the setting, which override the pinned dates
   * @throws IllegalArgumentException if an entry is invalid
   */
  public EndOfLifeDates(List<String> entries) {
    Stream.concat(PinnedFacts.values("kubernetes.end-of-life").stream(), entries.stream())
        .forEach(entry -> add(entry.strip()));
  }

  /**
   * @param service the name of a managed service, which has its own calendar; null for none
   */
  public Optional<LocalDate> find(String service, String version) {
    return findMinor(version).map(minor -> dates.get(key(service, minor)));
  }

  /** The minor version, such as 1.35. */
  public static Optional<String> findMinor(String version) {
    Matcher minor = MINOR.matcher(version);
    return minor.lookingAt() ? Optional.of(minor.group(1)) : Optional.empty();
  }

  /** What precedes the equals sign in an entry of the setting. */
  public static String key(String service, String minor) {
    return service == null ? minor : service.toLowerCase(Locale.ROOT) + "/" + minor;
  }

  private void add(String entry) {
    Matcher parts = ENTRY.matcher(entry);
    if (!parts.matches()) {
      throw reject(entry, "write MINOR=DATE or SERVICE/MINOR=DATE, such as 1.39=2028-06-28");
    }
    String service = parts.group(1);
    List<String> services =
        ManagedService.all().map(one -> one.name().toLowerCase(Locale.ROOT)).distinct().toList();
    if (service != null && !services.contains(service.toLowerCase(Locale.ROOT))) {
      throw reject(entry, "the managed services are " + String.join(", ", services));
    }
    try {
      dates.put(key(service, parts.group(2)), LocalDate.parse(parts.group(3)));
    } catch (DateTimeParseException _) {
      throw reject(entry, "write a valid calendar date as YEAR-MONTH-DAY");
    }
  }

  private static IllegalArgumentException reject(String entry, String fix) {
    return new IllegalArgumentException("%s: found \"%s\"; %s".formatted(SETTING, entry, fix));
  }
}
