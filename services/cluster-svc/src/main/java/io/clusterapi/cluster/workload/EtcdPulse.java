package io.clusterapi.cluster.workload;

import io.clusterapi.workload.api.Timers;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadException.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Tells whether a cluster's etcd takes writes, from a Lease that is renewed every two seconds. The
 * API server's health routes answer "ok" during an alarm (ADR 0077). The pulse outlives its link's
 * connections, so a reconnect does not delay a doubt.
 */
final class EtcdPulse {
  /** The second read after a fault shows it, and the manual promises ten minutes. */
  private static final Duration INTERVAL = Duration.ofMinutes(4);

  private static final Duration AFTER_MISS = Duration.ofSeconds(10);
  private static final int MISSES_FOR_DOUBT = 2;

  private final Timers timers;
  private final double phase;
  private final Runnable onChange;
  private Supplier<CompletionStage<Instant>> lease;
  private Runnable cancelTimer;
  private Instant renewed;
  private int misses;
  private boolean stopped;

  /**
   * @param link the link's name, which decides its place within the interval
   * @param inDoubt the published state
   * @param onChange runs when a doubt begins or ends, without a lock held
   */
  EtcdPulse(String link, boolean inDoubt, Timers timers, Runnable onChange) {
    this.timers = timers;
    this.phase = ProbePace.phase(link);
    this.onChange = onChange;
    this.misses = inDoubt ? MISSES_FOR_DOUBT : 0;
  }

  synchronized boolean isInDoubt() {
    return misses == MISSES_FOR_DOUBT;
  }

  /**
   * @param lease reads the time of the last renewal
   */
  synchronized void connect(Supplier<CompletionStage<Instant>> lease) {
    this.lease = lease;
    if (cancelTimer == null) {
      readAfter(AFTER_MISS.plusMillis((long) (INTERVAL.toMillis() * phase)));
    }
  }

  /** A lost connection says nothing about etcd. */
  synchronized void disconnect() {
    lease = null;
  }

  synchronized void stop() {
    stopped = true;
    if (cancelTimer != null) {
      cancelTimer.run();
    }
  }

  private void readAfter(Duration delay) {
    if (!stopped) {
      cancelTimer = timers.after(delay, this::read);
    }
  }

  private void read() {
    Supplier<CompletionStage<Instant>> present;
    synchronized (this) {
      present = lease;
      if (present == null) {
        readAfter(AFTER_MISS);
        return;
      }
    }
    // An exception counts as a failed read. Otherwise no further read would follow.
    CompletableFuture.completedStage(present)
        .thenCompose(Supplier::get)
        .whenComplete((time, failure) -> {
          if (take(time, failure)) {
            onChange.run();
          }
        });
  }

  /** Returns whether a doubt has begun or ended. Only a change counts, since clocks may differ. */
  private synchronized boolean take(Instant time, Throwable failure) {
    boolean before = isInDoubt();
    if (failure != null || time.equals(renewed)) {
      misses = Math.min(misses + 1, MISSES_FOR_DOUBT);
    } else {
      misses = renewed == null ? misses : 0;
      renewed = time;
    }
    readAfter(misses == 0 || (isInDoubt() && lacksLease(failure)) ? INTERVAL : AFTER_MISS);
    return before != isInDoubt();
  }

  /** A cluster without leader election has no Lease, and stays in doubt. */
  private static boolean lacksLease(Throwable failure) {
    if (failure == null) {
      return false;
    }
    Problem problem = WorkloadException.of("read the Lease", failure).problem();
    return problem == Problem.NOT_FOUND || problem == Problem.FORBIDDEN;
  }
}
