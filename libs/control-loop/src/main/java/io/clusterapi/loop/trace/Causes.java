package io.clusterapi.loop.trace;

import io.clusterapi.loop.plan.ClusterKey;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The newest request of each cluster. All services choose by the request's time, so they agree on
 * the trace although their records cross.
 *
 * @param <S> a span
 */
final class Causes<S> {

  /** Later work on a cluster is no longer counted as an effect of the request. */
  static final Duration LONGEST_TRACE = Duration.ofMinutes(30);

  static final int MOST_CLUSTERS = 10_000;

  /**
   * The last step of a trace in this process.
   *
   * @param began the time of the request
   */
  record Cause<S>(S span, Instant began) {}

  private final Clock clock;
  private final Map<ClusterKey, Cause<S>> causes = new LinkedHashMap<>();

  Causes(Clock clock) {
    this.clock = clock;
  }

  /** Makes a step the cause of its cluster's work, unless the cluster has a newer request. */
  synchronized void follow(ClusterKey cluster, Cause<S> cause) {
    Cause<S> known = causes.get(cluster);
    if (known == null || !cause.began().isBefore(known.began())) {
      causes.remove(cluster);
      causes.put(cluster, cause);
    }
    if (causes.size() > MOST_CLUSTERS) {
      causes.remove(causes.keySet().iterator().next());
    }
  }

  synchronized Optional<Cause<S>> find(ClusterKey cluster) {
    return Optional.ofNullable(causes.get(cluster))
        .filter(cause -> cause.began().plus(LONGEST_TRACE).isAfter(clock.instant()));
  }
}
