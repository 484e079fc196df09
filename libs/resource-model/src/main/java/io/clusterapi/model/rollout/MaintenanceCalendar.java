package io.clusterapi.model.rollout;

import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.conversion.Durations;
import io.clusterapi.model.operations.MaintenanceWindow;
import io.clusterapi.model.operations.MaintenanceWindowSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The times at which a Cluster may begin to replace a Machine: inside any of its windows, and
 * outside all of its exclusions. Without a window, only the exclusions count.
 *
 * <p>A start in an hour that the clocks skip moves later by the gap. In a repeated hour, the first
 * counts. Durations are elapsed time.
 */
public final class MaintenanceCalendar {
  public static final Duration LONGEST_WINDOW = Duration.ofDays(7);

  /** Windows that leave no gap for more than a year leave none at a change of the clocks either. */
  private static final Duration HORIZON = Duration.ofDays(400);

  private static final int SEARCH_BUDGET = 4_000;

  private static final List<String> DAYS = List.of("Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun");

  private static final MaintenanceCalendar ALWAYS_OPEN = new MaintenanceCalendar();

  private final List<String> names = new ArrayList<>();
  private final List<Weekly> windows = new ArrayList<>();
  private final List<Span> exclusions = new ArrayList<>();

  /** It includes its start, but not its end. */
  private record Span(String source, Instant from, Instant to) {
    boolean contains(Instant time) {
      return !time.isBefore(from) && time.isBefore(to);
    }
  }

  private record Weekly(
      String source, ZoneId zone, List<String> days, LocalTime start, Duration duration) {
    /** The openings that may contain the time, and at least the next one. */
    Stream<Span> around(Instant time) {
      LocalDate today = LocalDate.ofInstant(time, zone);
      return today
          .minusDays(duration.toDays() + 3)
          .datesUntil(today.plusDays(9))
          .filter(day -> days.contains(DAYS.get(day.getDayOfWeek().getValue() - 1)))
          .map(day -> ZonedDateTime.of(day, start, zone).toInstant())
          .map(from -> new Span(source, from, from.plus(duration)));
    }
  }

  private MaintenanceCalendar() {}

  /** The calendar of a Cluster with these labels, from the objects of its namespace. */
  public static MaintenanceCalendar forCluster(
      Map<String, String> labels, List<MaintenanceWindow> all) {
    return of(
        all.stream()
            .filter(window -> LabelSelectors.matches(window.getSpec().clusterSelector, labels))
            .toList());
  }

  public static MaintenanceCalendar of(List<MaintenanceWindow> objects) {
    if (objects.isEmpty()) {
      return ALWAYS_OPEN;
    }
    MaintenanceCalendar calendar = new MaintenanceCalendar();
    objects.forEach(object -> calendar.add(object.getMetadata().getName(), object.getSpec()));
    return calendar;
  }

  private void add(String name, MaintenanceWindowSpec spec) {
    names.add(name);
    ZoneId zone = spec.timeZone == null ? ZoneOffset.UTC : ZoneId.of(spec.timeZone);
    if (spec.windows != null) {
      for (MaintenanceWindowSpec.Window window : spec.windows) {
        windows.add(
            new Weekly(
                name,
                zone,
                window.days == null || window.days.isEmpty() ? DAYS : window.days,
                LocalTime.parse(window.start.indexOf(':') == 1 ? "0" + window.start : window.start),
                Duration.ofSeconds(Durations.parse(window.duration).orElseThrow())));
      }
    }
    if (spec.exclusions != null) {
      for (MaintenanceWindowSpec.Exclusion freeze : spec.exclusions) {
        exclusions.add(
            new Span(
                name,
                OffsetDateTime.parse(freeze.from).toInstant(),
                OffsetDateTime.parse(freeze.to).toInstant()));
      }
    }
  }

  /** The names of its MaintenanceWindows. A calendar without any is always open. */
  public List<String> names() {
    return List.copyOf(names);
  }

  public boolean isOpen(Instant time) {
    return nextOpening(time).equals(time);
  }

  /** The name of a MaintenanceWindow that excludes this time. */
  public Optional<String> findFreeze(Instant time) {
    return findExclusion(time).map(Span::source);
  }

  /**
   * The first open instant at or after this one. There always is one, since each exclusion ends.
   */
  public Instant nextOpening(Instant time) {
    Instant next = nextInWindow(time);
    for (int step = 0; step < maxSteps(); step++) {
      Optional<Span> freeze = findExclusion(next);
      if (freeze.isEmpty()) {
        break;
      }
      next = nextInWindow(freeze.get().to());
    }
    return next;
  }

  /** The first closed instant at or after this one; empty if it stays open. */
  public Optional<Instant> nextClosing(Instant time) {
    return Stream.concat(
            firstInstants(exclusions.stream(), time), nextOutsideWindows(time).stream())
        .min(Comparator.naturalOrder());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof MaintenanceCalendar that
        && names.equals(that.names)
        && windows.equals(that.windows)
        && exclusions.equals(that.exclusions);
  }

  @Override
  public int hashCode() {
    return names.hashCode();
  }

  /**
   * Each step of a search reads all entries. In a huge calendar the search ends early, at an
   * instant before the true one. Planners ask again then.
   */
  private int maxSteps() {
    return 1 + SEARCH_BUDGET / (1 + windows.size() + exclusions.size() / 10);
  }

  private Optional<Span> findExclusion(Instant time) {
    return exclusions.stream().filter(freeze -> freeze.contains(time)).findFirst();
  }

  private Instant nextInWindow(Instant time) {
    return firstInstants(openingsAround(time), time).min(Comparator.naturalOrder()).orElse(time);
  }

  private Optional<Instant> nextOutsideWindows(Instant time) {
    Instant reached = time;
    for (int step = 0; !windows.isEmpty() && reached.isBefore(time.plus(HORIZON)); step++) {
      Instant at = reached;
      Optional<Instant> end =
          openingsAround(at)
              .filter(span -> span.contains(at))
              .map(Span::to)
              .max(Comparator.naturalOrder());
      if (end.isEmpty() || step == maxSteps()) {
        return Optional.of(at);
      }
      reached = end.get();
    }
    return Optional.empty();
  }

  private Stream<Span> openingsAround(Instant time) {
    return windows.stream().flatMap(window -> window.around(time));
  }

  /** The first instant of each span that is not before the time. */
  private static Stream<Instant> firstInstants(Stream<Span> spans, Instant time) {
    return spans
        .filter(span -> span.to().isAfter(time))
        .map(span -> span.contains(time) ? time : span.from());
  }
}
