package io.clusterapi.cluster.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TicksTest {
  private static final Duration INTERVAL = Duration.ofSeconds(30);

  // The monotonic clock may be negative.
  private Duration now = Duration.ofSeconds(-50);
  private Duration due;
  private final Ticks ticks =
      new Ticks(
          (delay, _) -> {
            due = now.plus(delay);
            return () -> {};
          },
          () -> now.toNanos());

  @Test
  void threeThousandLinksWakeTheServiceTwiceASecond() {
    Set<Duration> wakes = new HashSet<>();
    for (int link = 0; link < 3_000; link++) {
      now = now.plusMillis(10);

      ticks.after(INTERVAL, () -> {});

      assertThat(due).isCloseTo(now.plus(INTERVAL), Ticks.TICK.dividedBy(2));
      wakes.add(due);
    }
    assertThat(wakes).hasSize(61);
  }

  @Test
  void timersThatFireEarlyOrLateKeepTheirInterval() {
    ticks.after(INTERVAL, () -> {});
    for (int errorMillis : new int[] {-1, 100, -1, 0}) {
      Duration before = due;
      now = due.plusMillis(errorMillis);

      ticks.after(INTERVAL, () -> {});

      assertThat(due).isEqualTo(before.plus(INTERVAL));
    }
  }

  @Test
  void aShortDelayIsNotMoved() {
    ticks.after(Duration.ofMillis(100), () -> {});

    assertThat(due).isEqualTo(now.plusMillis(100));
  }
}
