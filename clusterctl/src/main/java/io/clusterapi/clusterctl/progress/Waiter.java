package io.clusterapi.clusterctl.progress;

import io.clusterapi.clusterctl.Failure;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Repeats a read until its result is final. A watch may call {@link #wake} to speed that up. */
public final class Waiter {
  private final Duration timeout;
  private final Duration interval;
  private final Semaphore changes = new Semaphore(0);

  public Waiter(Duration timeout, Duration interval) {
    this.timeout = timeout;
    this.interval = interval;
  }

  public void wake() {
    changes.release();
  }

  /**
   * Returns the final result, or the last one at the timeout.
   *
   * @throws Failure after an interruption, a rejected request, or an outage that lasts until then
   */
  public <T> T until(Supplier<T> read, Predicate<T> isFinal) {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (true) {
      changes.drainPermits();
      try {
        T result = read.get();
        if (isFinal.test(result) || System.nanoTime() - deadline >= 0) {
          return result;
        }
      } catch (Failure failure) {
        if (!ClusterFollower.mayPass(failure) || System.nanoTime() - deadline >= 0) {
          throw failure;
        }
      }
      try {
        changes.tryAcquire(
            Math.min(interval.toNanos(), deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new Failure("Interrupted.", "");
      }
    }
  }

  /** Repeats an idempotent request during an outage. */
  public <T> T retry(Supplier<T> request) {
    return until(request, _ -> true);
  }
}
