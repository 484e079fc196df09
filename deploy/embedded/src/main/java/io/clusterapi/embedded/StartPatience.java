package io.clusterapi.embedded;

import java.time.Duration;

/**
 * Decides how long to wait for a starting process: for as long as it keeps using CPU. A slow start
 * uses all the CPU that it gets, and a hanging process uses almost none.
 */
final class StartPatience {
  // A waiting JVM uses less than a hundredth of a CPU.
  private static final int WORKING = 50;
  // A busy process that is still not ready after this many idle limits counts as failed.
  private static final int MOST = 10;

  private final Duration idle;
  private final long start;
  private long lastProgress;
  private Duration cpuThen = Duration.ZERO;

  /**
   * @param idle how long the process may do nothing
   * @param nowNanos the time on {@link System#nanoTime}'s clock
   */
  StartPatience(Duration idle, long nowNanos) {
    this.idle = idle;
    this.start = nowNanos;
    this.lastProgress = nowNanos;
  }

  /**
   * Whether the process has been idle too long, or has taken too long in all.
   *
   * @param cpu the CPU time of the process since its start
   */
  boolean isOver(long nowNanos, Duration cpu) {
    if (cpu.minus(cpuThen).compareTo(idle.dividedBy(WORKING)) >= 0) {
      lastProgress = nowNanos;
      cpuThen = cpu;
    }
    return nowNanos - lastProgress > idle.toNanos()
        || nowNanos - start > idle.multipliedBy(MOST).toNanos();
  }
}
