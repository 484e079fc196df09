package io.clusterapi.workload.api;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Postpones a timer that fires late, since this process is overloaded or was paused. A late
 * deadline would close a healthy connection, and a late probe or retry would add work. The TLS
 * handshakes of thousands of links then keep the process overloaded.
 */
public final class YieldingTimers implements Timers {
  /** A ping waits 3 s for its answer, and needs several turns of the loop. */
  static final Duration LATE = Duration.ofMillis(500);

  /** Spreads the timers that a long garbage collection has held up. */
  private static final int WAIT_PER_LATENESS = 8;

  /** A process that was frozen for minutes must soon look at its clusters again. */
  static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

  /** A timer yields for this long. A broken link must come back under lasting overload too. */
  private static final Duration LONGEST_YIELD = Duration.ofMinutes(2);

  private final Timers timers;
  private final LongSupplier nanos;
  private final Runnable onPostponed;

  /**
   * @param nanos a monotonic clock
   */
  public YieldingTimers(Timers timers, LongSupplier nanos, Runnable onPostponed) {
    this.timers = timers;
    this.nanos = nanos;
    this.onPostponed = onPostponed;
  }

  @Override
  public Runnable after(Duration delay, Runnable action) {
    Timer timer = new Timer(action);
    timer.set(delay);
    return timer::cancel;
  }

  private final class Timer {
    private final Runnable action;
    private Runnable cancelCurrent = () -> {};
    private boolean cancelled;

    /** Null until the timer is late for the first time. */
    private Long yieldsSince;

    Timer(Runnable action) {
      this.action = action;
    }

    synchronized void set(Duration delay) {
      if (!cancelled) {
        long due = nanos.getAsLong() + delay.toNanos();
        cancelCurrent = timers.after(delay, () -> fire(due));
      }
    }

    synchronized void cancel() {
      cancelled = true;
      cancelCurrent.run();
    }

    private synchronized boolean mayYield() {
      long now = nanos.getAsLong();
      if (yieldsSince == null) {
        yieldsSince = now;
      }
      return now - yieldsSince < LONGEST_YIELD.toNanos();
    }

    private void fire(long due) {
      long lateness = nanos.getAsLong() - due;
      if (lateness <= LATE.toNanos() || !mayYield()) {
        action.run();
        return;
      }
      onPostponed.run();
      set(Duration.ofNanos(Math.min(WAIT_PER_LATENESS * lateness, LONGEST_WAIT.toNanos())));
    }
  }
}
