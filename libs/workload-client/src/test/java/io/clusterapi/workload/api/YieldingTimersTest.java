package io.clusterapi.workload.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class YieldingTimersTest {
  private static final Duration INTERVAL = Duration.ofSeconds(30);

  private final Loop loop = new Loop();
  private final AtomicInteger postponed = new AtomicInteger();
  private final Timers timers =
      new YieldingTimers(loop, () -> loop.now.toNanos(), postponed::incrementAndGet);
  private final List<Duration> ran = new ArrayList<>();

  /** One thread that runs its timers in order, each when the work before it has ended. */
  private static final class Loop implements Timers {
    private record Task(Duration due, Runnable action) {}

    private final PriorityQueue<Task> tasks = new PriorityQueue<>(Comparator.comparing(Task::due));
    private Duration now = Duration.ZERO;

    @Override
    public Runnable after(Duration delay, Runnable action) {
      Task task = new Task(now.plus(delay), action);
      tasks.add(task);
      return () -> tasks.remove(task);
    }

    void work(Duration time) {
      now = now.plus(time);
    }

    void runUntil(Duration end) {
      while (!tasks.isEmpty() && tasks.peek().due().compareTo(end) <= 0) {
        Task next = tasks.remove();
        now = now.compareTo(next.due()) < 0 ? next.due() : now;
        next.action().run();
      }
    }
  }

  @Test
  void aTimerThatIsALittleLateRuns() {
    timers.after(INTERVAL, () -> ran.add(loop.now));
    loop.work(INTERVAL.plus(YieldingTimers.LATE));

    loop.runUntil(INTERVAL);

    assertThat(ran).hasSize(1);
    assertThat(postponed).hasValue(0);
  }

  @Test
  void aTimerRunsSoonAfterALongFreeze() {
    timers.after(INTERVAL, () -> ran.add(loop.now));
    loop.work(Duration.ofHours(1));

    loop.runUntil(Duration.ofDays(1));

    assertThat(ran).containsExactly(Duration.ofHours(1).plus(YieldingTimers.LONGEST_WAIT));
    assertThat(postponed).hasValue(1);
  }

  @Test
  void aTimerRunsThoughTheOverloadNeverEnds() {
    Timers alwaysLate = (delay, action) -> loop.after(delay.plusSeconds(1), action);
    new YieldingTimers(alwaysLate, () -> loop.now.toNanos(), () -> {})
        .after(INTERVAL, () -> ran.add(loop.now));

    loop.runUntil(Duration.ofMinutes(3));

    assertThat(ran).hasSize(1);
  }

  @Test
  void aPostponedTimerCanBeCancelled() {
    Runnable cancel = timers.after(INTERVAL, () -> ran.add(loop.now));
    loop.work(INTERVAL.plusSeconds(1));
    loop.runUntil(INTERVAL);

    cancel.run();
    loop.runUntil(Duration.ofDays(1));

    assertThat(postponed).hasValue(1);
    assertThat(ran).isEmpty();
  }

  @Test
  void tenThousandProbesThatNeedTwiceTheCpuGetTheirAnswersInTime() {
    assertThat(probeTenThousand(timers)).isLessThan(Duration.ofSeconds(3));
  }

  @Test
  void plainTimersLetThoseProbesTimeOut() {
    assertThat(probeTenThousand(loop)).isGreaterThan(Duration.ofSeconds(5));
  }

  /** Returns the longest time from a probe until the loop reads its answer. */
  private Duration probeTenThousand(Timers chosen) {
    List<Duration> waits = new ArrayList<>();
    for (int link = 0; link < 10_000; link++) {
      probeAfter(Duration.ofMillis(3L * link), chosen, waits);
    }
    loop.runUntil(Duration.ofMinutes(2));
    assertThat(waits).hasSizeGreaterThan(15_000);
    return waits.stream().max(Comparator.naturalOrder()).orElseThrow();
  }

  private void probeAfter(Duration delay, Timers chosen, List<Duration> waits) {
    chosen.after(
        delay,
        () -> {
          Duration sent = loop.now;
          loop.work(Duration.ofMillis(6));
          loop.after(Duration.ZERO, () -> waits.add(loop.now.minus(sent)));
          probeAfter(INTERVAL, chosen, waits);
        });
  }
}
