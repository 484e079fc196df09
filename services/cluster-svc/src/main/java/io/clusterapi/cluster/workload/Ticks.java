package io.clusterapi.cluster.workload;

import io.clusterapi.workload.api.Timers;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Moves timers to the nearest common instant, so that many links probe and ping together. A single
 * probe spends most of its CPU on waking threads and on cold caches.
 */
final class Ticks implements Timers {
  static final Duration TICK = Duration.ofMillis(500);

  /** A shorter delay would change by too large a part. */
  private static final Duration SHORTEST_MOVED = TICK.multipliedBy(2);

  private final Timers timers;
  private final LongSupplier nanos;

  /**
   * @param nanos a monotonic clock
   */
  Ticks(Timers timers, LongSupplier nanos) {
    this.timers = timers;
    this.nanos = nanos;
  }

  @Override
  public Runnable after(Duration delay, Runnable action) {
    if (delay.compareTo(SHORTEST_MOVED) < 0) {
      return timers.after(delay, action);
    }
    long tick = TICK.toNanos();
    long due = nanos.getAsLong() + delay.toNanos();
    long pastTick = Math.floorMod(due + tick / 2, tick) - tick / 2;
    return timers.after(delay.minusNanos(pastTick), action);
  }
}
