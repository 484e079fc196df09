package io.clusterapi.model.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.operations.MaintenanceWindow;
import io.clusterapi.model.operations.MaintenanceWindowSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the calendar with a watchman who reads a wall clock every quarter of an hour, and knows
 * nothing of java.time.
 */
class MaintenanceCalendarTest {
  private static final long STEP = 15 * 60_000L;
  private static final int DAY = 96;
  private static final int STEPS = 70 * DAY;

  /** The first of January 1970 was a Thursday. */
  private static final List<String> DAYS = List.of("Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed");

  /** They change by half an hour, by two hours, at midnight, or have odd offsets. */
  private static final List<String> ODD_ZONES =
      List.of(
          "Australia/Lord_Howe",
          "Antarctica/Troll",
          "America/Santiago",
          "America/Havana",
          "America/Nuuk",
          "Africa/Casablanca",
          "Pacific/Chatham",
          "America/St_Johns",
          "Europe/Berlin");

  private static final List<String> ALL_ZONES =
      Stream.of(TimeZone.getAvailableIDs()).filter(id -> id.contains("/")).sorted().toList();

  @Test
  void itAgreesWithTheWatchmanAroundChangesOfTheClocks() {
    long first = Long.getLong("capi.seed", 0);
    int changes = 0;
    for (long seed = first; seed < first + Integer.getInteger("capi.cases", 400); seed++) {
      Random random = new Random(seed * 7919);
      TimeZone zone = pickZone(random);
      long change = findChange(zone, (20_000L + random.nextInt(3_000)) * DAY);
      changes += wall(zone, change) - wall(zone, change - 1) == 1 ? 0 : 1;
      compare(seed, random, zone, change);
    }
    assertThat(changes).isGreaterThan(Integer.getInteger("capi.cases", 400) / 3);
  }

  @Test
  void aSkippedStartMovesLaterAndARepeatedOneCountsOnce() {
    MaintenanceWindow object = object("Europe/Berlin");
    object.getSpec().windows.add(window(List.of("Sun"), 10, 1));
    MaintenanceCalendar calendar = MaintenanceCalendar.of(List.of(object));

    assertThat(calendar.nextOpening(Instant.parse("2027-03-27T00:00:00Z")))
        .isEqualTo("2027-03-28T01:30:00Z");
    assertThat(calendar.nextOpening(Instant.parse("2027-10-30T00:00:00Z")))
        .isEqualTo("2027-10-31T00:30:00Z");
    assertThat(calendar.nextOpening(Instant.parse("2027-10-31T00:45:00Z")))
        .isEqualTo("2027-11-07T01:30:00Z");
  }

  @Test
  void aWindowMayOpenAtAnHourOfOneDigitAndLastDays() {
    MaintenanceWindow object = object("UTC");
    object.getSpec().windows.add(window(List.of("Sat"), 0, 1));
    object.getSpec().windows.getFirst().start = "2:00";
    object.getSpec().windows.getFirst().duration = "1d12h";
    MaintenanceCalendar calendar = MaintenanceCalendar.of(List.of(object));

    Instant opening = calendar.nextOpening(Instant.parse("2027-01-04T00:00:00Z"));
    assertThat(opening).isEqualTo("2027-01-09T02:00:00Z");
    assertThat(calendar.nextClosing(opening)).contains(Instant.parse("2027-01-10T14:00:00Z"));
  }

  @Test
  void aHugeCalendarGivesEarlyTimesButNeverAWrongState() {
    MaintenanceWindow object = object("UTC");
    for (int i = 0; i < 20_000; i++) {
      object.getSpec().windows.add(window(DAYS, i % DAY, 1));
      object.getSpec().exclusions.add(freeze(i, i + 1));
    }
    MaintenanceCalendar calendar = MaintenanceCalendar.of(List.of(object));

    assertThat(calendar.nextOpening(at(0))).isStrictlyBetween(at(0), at(20_000));
    assertThat(calendar.isOpen(at(20_000))).isTrue();
    assertThat(calendar.nextClosing(at(20_000)).orElseThrow()).isAfter(at(20_000));
  }

  private static MaintenanceWindowSpec.Exclusion freeze(long from, long to) {
    MaintenanceWindowSpec.Exclusion freeze = new MaintenanceWindowSpec.Exclusion();
    freeze.from = at(from).toString();
    freeze.to = at(to).toString();
    return freeze;
  }

  private static void compare(long seed, Random random, TimeZone first, long change) {
    long origin = change - 20 * DAY;
    List<MaintenanceWindow> objects = new ArrayList<>();
    BitSet open = new BitSet();
    BitSet frozen = new BitSet();
    for (TimeZone zone : random.nextBoolean() ? List.of(first) : List.of(first, pickZone(random))) {
      MaintenanceWindow object = object(zone.getID());
      objects.add(object);
      for (int left = random.nextInt(4); left > 0; left--) {
        int chosen = 1 + random.nextInt(127);
        List<String> days =
            DAYS.stream().filter(day -> (chosen >> DAYS.indexOf(day) & 1) == 1).toList();
        int start =
            random.nextBoolean()
                ? random.nextInt(DAY)
                : Math.floorMod(wall(zone, change) + random.nextInt(16) - 8, DAY);
        int length = 1 + random.nextInt(random.nextInt(8) == 0 ? 7 * DAY : 24);
        object.getSpec().windows.add(window(days, start, length));
        watch(zone, origin, days, start).forEach(step -> open.set(step, step + length));
      }
      for (int left = random.nextInt(3); left > 0; left--) {
        int from = 15 * DAY + random.nextInt(10 * DAY);
        int to = from + 1 + random.nextInt(4 * DAY);
        object.getSpec().exclusions.add(freeze(origin + from, origin + to));
        frozen.set(from, to);
      }
    }
    if (open.isEmpty()) {
      open.set(0, STEPS);
    }
    open.andNot(frozen);
    MaintenanceCalendar calendar = MaintenanceCalendar.of(objects);
    for (int probe = 0; probe < 20; probe++) {
      int step =
          20 * DAY
              + (probe % 2 == 0 ? random.nextInt(32) - 16 : random.nextInt(16 * DAY) - 8 * DAY);
      Instant time = at(origin + step).plusMillis(random.nextBoolean() ? 0 : STEP - 1);
      String where = "seed " + seed + " at " + time;
      assertThat(calendar.isOpen(time)).as(where).isEqualTo(open.get(step));
      assertThat(calendar.nextOpening(time))
          .as(where)
          .isEqualTo(open.get(step) ? time : at(origin + open.nextSetBit(step)));
      assertThat(
              calendar
                  .nextClosing(time)
                  .filter(at(origin + STEPS)::isAfter)
                  .orElse(at(origin + STEPS)))
          .as(where)
          .isEqualTo(open.get(step) ? at(origin + Math.min(STEPS, open.nextClearBit(step))) : time);
    }
  }

  /**
   * He opens when his clock first shows the start. If it jumps over the start, he keeps to the old
   * time.
   */
  private static List<Integer> watch(TimeZone zone, long origin, List<String> days, int start) {
    List<Integer> openings = new ArrayList<>();
    long unseen = wall(zone, origin);
    for (int step = 0; step < STEPS; step++) {
      for (int late = 0; unseen <= wall(zone, origin + step); unseen++, late++) {
        if (unseen % DAY == start && days.contains(DAYS.get((int) (unseen / DAY % 7)))) {
          openings.add(unseen == wall(zone, origin + step) ? step : step + late);
        }
      }
    }
    return openings;
  }

  private static long findChange(TimeZone zone, long from) {
    long step = from;
    while (step < from + 250 * DAY && wall(zone, step) - wall(zone, step - 1) == 1) {
      step++;
    }
    return step;
  }

  private static long wall(TimeZone zone, long step) {
    return step + zone.getOffset(step * STEP) / STEP;
  }

  private static Instant at(long step) {
    return Instant.ofEpochMilli(step * STEP);
  }

  private static TimeZone pickZone(Random random) {
    List<String> zones = random.nextInt(3) == 0 ? ALL_ZONES : ODD_ZONES;
    return TimeZone.getTimeZone(zones.get(random.nextInt(zones.size())));
  }

  private static MaintenanceWindow object(String zone) {
    MaintenanceWindow object = new MaintenanceWindow();
    object.getMetadata().setName("nights");
    object.setSpec(new MaintenanceWindowSpec());
    object.getSpec().timeZone = zone;
    object.getSpec().windows = new ArrayList<>();
    object.getSpec().exclusions = new ArrayList<>();
    return object;
  }

  private static MaintenanceWindowSpec.Window window(List<String> days, int start, int length) {
    MaintenanceWindowSpec.Window window = new MaintenanceWindowSpec.Window();
    window.days = days;
    window.start = "%02d:%02d".formatted(start / 4, start % 4 * 15);
    window.duration = length * 15 + "m";
    return window;
  }
}
