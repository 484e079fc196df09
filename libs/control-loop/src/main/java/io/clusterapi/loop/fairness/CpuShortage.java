package io.clusterapi.loop.fairness;

import java.time.Duration;

/**
 * Estimates how short of CPU this process is. Planning waits for nothing but a core. So a step that
 * takes longer than its CPU time shows other busy threads, or the CPU limit of a Pod. It is not
 * safe for several threads.
 */
final class CpuShortage {
  /** The weight of the latest step in the averages. */
  private static final double WEIGHT = 1.0 / 16;

  /** Garbage collection also stretches the steps on free cores. */
  private static final double USUAL_STRETCH = 1.2;

  /** Commits, records and cloud calls take several times the CPU of the step that causes them. */
  private static final int PAUSE_PER_WAIT = 10;

  /** Other programs may cause the shortage. A pause then helps little, so it has a limit. */
  private static final int MOST_PAUSE_PER_CPU = 16;

  /** One costly step must not stop a storm for seconds. */
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(250);

  private double cpuNanos;
  private double elapsedNanos;

  void note(long cpuNanos, long elapsedNanos) {
    this.cpuNanos += WEIGHT * (cpuNanos - this.cpuNanos);
    this.elapsedNanos += WEIGHT * (elapsedNanos - this.elapsedNanos);
  }

  /** The time between two starts of a storm's work. It is zero while cores are free. */
  long pauseNanos() {
    double waited = elapsedNanos - USUAL_STRETCH * cpuNanos;
    double most = Math.min(MOST_PAUSE_PER_CPU * cpuNanos, (double) LONGEST_PAUSE.toNanos());
    return (long) Math.max(0, Math.min(PAUSE_PER_WAIT * waited, most));
  }
}
