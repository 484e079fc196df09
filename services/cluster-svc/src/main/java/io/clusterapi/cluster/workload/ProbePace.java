package io.clusterapi.cluster.workload;

import java.time.Duration;

/**
 * How often the API server of a workload cluster is probed. Upstream probes every 10 s, waits 5 s
 * for the answer and gives up after 5 failures in a row. With a thousand healthy clusters, that is
 * a hundred requests a second.
 *
 * @param eager time between probes after connecting and after a failure
 * @param steady time between probes once the server is trusted
 * @param trustAfter how long every probe must succeed before the server is trusted
 * @param failures after so many failures in a row the connection is given up
 * @param ping the interval of {@link Pings}; zero turns them off
 */
record ProbePace(
    Duration eager, Duration steady, Duration trustAfter, int failures, Duration ping) {
  ProbePace {
    if (ping.isNegative() || (!ping.isZero() && ping.toMillis() < 1)) {
      throw new IllegalArgumentException(
          "capi.workload.ping-interval must be 0 or at least 1 ms; found " + ping);
    }
    if (eager.isNegative() || eager.isZero() || steady.compareTo(eager) < 0) {
      throw new IllegalArgumentException(
          "capi.workload.probe-interval must be positive, and capi.workload.probe-interval-steady"
              + " must not be shorter than that interval; found %s and %s"
                  .formatted(eager, steady));
    }
  }

  /**
   * The link's place within an interval, from 0 to 1. It is constant for a link and spread evenly
   * over many links, which may all connect within seconds after a restart.
   */
  static double phase(String link) {
    // Fibonacci hashing: names that differ by a number at their end lie far apart.
    return ((link.hashCode() * 0x9E3779B9) >>> 1) / (double) (1 << 30) / 2;
  }

  /** Time from connecting to the first probe. */
  Duration firstDelay(double phase) {
    return part(eager, phase);
  }

  /** Time from the last probe at the eager pace to the first at the steady pace. */
  Duration transitionDelay(double phase) {
    return eager.plus(part(steady.minus(eager), phase));
  }

  private static Duration part(Duration whole, double phase) {
    return Duration.ofNanos((long) (whole.toNanos() * phase));
  }
}
