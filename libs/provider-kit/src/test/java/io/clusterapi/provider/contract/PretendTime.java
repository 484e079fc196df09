package io.clusterapi.provider.contract;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A clock that the test advances. Scheduled tasks wait until {@link #runDue} is called at or after
 * their time, so ten minutes of a provider's patience take no time.
 */
public final class PretendTime extends ScheduledThreadPoolExecutor {
  private record Task(Instant at, long number, Runnable act) {}

  private final PriorityQueue<Task> tasks =
      new PriorityQueue<>(Comparator.comparing(Task::at).thenComparing(Task::number));
  private Instant now = Instant.parse("2030-01-01T00:00:00Z");
  private long number;

  public PretendTime() {
    super(0);
  }

  /** A clock with this time. */
  public Clock clock() {
    return new Clock() {
      @Override
      public Instant instant() {
        return PretendTime.this.instant();
      }

      @Override
      public ZoneId getZone() {
        return ZoneOffset.UTC;
      }

      @Override
      public Clock withZone(ZoneId zone) {
        return this;
      }
    };
  }

  public synchronized Instant instant() {
    return now;
  }

  /** Advances to an instant that is not in the past. */
  public synchronized void advanceTo(Instant instant) {
    if (instant.isAfter(now)) {
      now = instant;
    }
  }

  public synchronized void advance(Duration by) {
    now = now.plus(by);
  }

  /** When the next task is due. */
  public synchronized Optional<Instant> next() {
    return Optional.ofNullable(tasks.peek()).map(Task::at);
  }

  /** Runs all due tasks on the calling thread. Returns whether there were any. */
  public boolean runDue() {
    List<Task> due = new ArrayList<>();
    synchronized (this) {
      while (!tasks.isEmpty() && !tasks.peek().at().isAfter(now)) {
        due.add(tasks.poll());
      }
    }
    due.forEach(task -> task.act().run());
    return !due.isEmpty();
  }

  /** Advances by this length, and runs each task at its time. */
  public void runFor(Duration length) {
    Instant end = instant().plus(length);
    while (next().filter(at -> !at.isAfter(end)).isPresent()) {
      advanceTo(next().orElseThrow());
      runDue();
    }
    advanceTo(end);
  }

  /** Drops all tasks, as the end of a process does. */
  public synchronized void forget() {
    tasks.clear();
  }

  /** Returns no handle, since the tested code never cancels a task. */
  @Override
  public synchronized ScheduledFuture<?> schedule(Runnable command, long delay, TimeUnit unit) {
    tasks.add(new Task(now.plusNanos(unit.toNanos(delay)), number++, command));
    return null;
  }
}
