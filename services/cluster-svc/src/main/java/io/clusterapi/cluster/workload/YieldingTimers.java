package io.clusterapi.cluster.workload;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Postpones a timer that fires late, since its event loop is overloaded. A probe that began then
 * would time out and close a healthy connection. Each new TLS handshake would add to the overload,
 * until all links had failed.
 */
final class YieldingTimers implements Probes.Timers {
  /** A ping waits 3 s for its answer, and needs several turns of the loop. */
  static final Duration LATE = Duration.ofMillis(500);

  /** Spreads the timers that a long garbage collection has held up. */
  private static final int WAIT_PER_LATENESS = 8;

  /** A process that was frozen for minutes must soon look at its clusters again. */
  static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

  private final Probes.Timers timers;
  private final LongSupplier nanos;
  private final Runnable onPostponed;

  /**
   * @param nanos a monotonic clock
   */
  YieldingTimers(Probes.Timers timers, LongSupplier nanos, Runnable onPostponed) {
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

    private void fire(long due) {
      long lateness = nanos.getAsLong() - due;
      if (lateness <= LATE.toNanos()) {
        action.run();
        return;
      }
      onPostponed.run();
      set(Duration.ofNanos(Math.min(WAIT_PER_LATENESS * lateness, LONGEST_WAIT.toNanos())));
    }
  }
}
