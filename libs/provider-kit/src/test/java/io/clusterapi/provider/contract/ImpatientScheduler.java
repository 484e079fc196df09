package io.clusterapi.provider.contract;

import io.clusterapi.provider.limit.SteadyClock;
import java.time.Clock;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * For rate limits in tests that do not measure them: a pause advances the scheduler's own clock and
 * ends at once.
 */
final class ImpatientScheduler extends ScheduledThreadPoolExecutor {
  private final PretendTime time = new PretendTime();

  ImpatientScheduler() {
    super(
        1,
        task -> {
          Thread thread = new Thread(task, "impatient");
          thread.setDaemon(true);
          return thread;
        });
  }

  /** Advances with the pauses, and with the time of a run. */
  Clock clock(Clock run) {
    long origin = time.clock().millis() + run.millis();
    return new SteadyClock(
        run, () -> TimeUnit.MILLISECONDS.toNanos(time.clock().millis() + run.millis() - origin));
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable command, long delay, TimeUnit unit) {
    time.advance(java.time.Duration.ofNanos(unit.toNanos(Math.max(0, delay))));
    return super.schedule(command, 0, TimeUnit.NANOSECONDS);
  }
}
