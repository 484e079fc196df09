package io.clusterapi.cluster.workload;

import io.clusterapi.workload.api.Timers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Probes one API server at its {@link ProbePace}, one probe at a time. The listener is called
 * without a lock held.
 */
final class Probes {
  /** Receives the result of each probe. */
  interface Listener {
    /** The API server answered. */
    void onSuccess();

    /**
     * The probe failed.
     *
     * @param inARow the number of consecutive failures
     * @return whether to continue probing
     */
    boolean onFailure(Throwable failure, int inARow);
  }

  private final Supplier<CompletionStage<Void>> probe;
  private final ProbePace pace;
  private final double phase;
  private final Timers timers;
  private final LongSupplier nanos;
  private final Listener listener;
  private Runnable cancelTimer = () -> {};
  private boolean inFlight;
  private boolean stopped;
  private boolean steady;
  private int failures;
  private long answersSince;

  /**
   * @param link the link's name, which decides its place within the intervals
   * @param nanos a monotonic clock
   */
  Probes(
      Supplier<CompletionStage<Void>> probe,
      ProbePace pace,
      String link,
      Timers timers,
      LongSupplier nanos,
      Listener listener) {
    this.probe = probe;
    this.pace = pace;
    this.phase = ProbePace.phase(link);
    this.timers = timers;
    this.nanos = nanos;
    this.listener = listener;
    this.answersSince = nanos.getAsLong();
  }

  /** Starts probing. The API server has just answered. */
  synchronized void start() {
    scheduleNext(pace.firstDelay(phase), 0);
  }

  synchronized void stop() {
    stopped = true;
    cancelTimer.run();
  }

  /**
   * Probes at once, for example after a watch has failed. Does nothing after a failed probe: a
   * watch that keeps failing must not use up the allowed failures within a second.
   */
  void probeNow() {
    synchronized (this) {
      if (stopped || inFlight || failures > 0) {
        return;
      }
      cancelTimer.run();
    }
    sendProbe();
  }

  private void sendProbe() {
    synchronized (this) {
      if (stopped || inFlight) {
        return;
      }
      inFlight = true;
    }
    long sentAt = nanos.getAsLong();
    startProbe()
        .whenComplete((_, failure) -> {
          if (failure == null) {
            recordSuccess(sentAt);
          } else {
            recordFailure(failure, sentAt);
          }
        });
  }

  // An exception counts as a failed probe. Otherwise no further probe would be scheduled.
  private CompletionStage<Void> startProbe() {
    try {
      return probe.get();
    } catch (RuntimeException unexpected) {
      return CompletableFuture.failedFuture(unexpected);
    }
  }

  private void recordSuccess(long sentAt) {
    synchronized (this) {
      inFlight = false;
      if (stopped) {
        return;
      }
      long now = nanos.getAsLong();
      if (failures > 0) {
        failures = 0;
        answersSince = now;
      }
      boolean slowing = !steady && now - answersSince >= pace.trustAfter().toNanos();
      steady |= slowing;
      Duration wait = slowing ? pace.transitionDelay(phase) : steady ? pace.steady() : pace.eager();
      scheduleNext(wait, now - sentAt);
    }
    listener.onSuccess();
  }

  private void recordFailure(Throwable failure, long sentAt) {
    int inARow;
    synchronized (this) {
      inFlight = false;
      if (stopped) {
        return;
      }
      steady = false;
      inARow = ++failures;
    }
    if (listener.onFailure(failure, inARow)) {
      synchronized (this) {
        if (!stopped) {
          scheduleNext(pace.eager(), nanos.getAsLong() - sentAt);
        }
      }
    }
  }

  /** Intervals run from the start of one probe to the start of the next. */
  private void scheduleNext(Duration interval, long since) {
    Duration delay = interval.minusNanos(since);
    cancelTimer.run();
    cancelTimer =
        timers.after(delay.toMillis() < 1 ? Duration.ofMillis(1) : delay, this::sendProbe);
  }
}
