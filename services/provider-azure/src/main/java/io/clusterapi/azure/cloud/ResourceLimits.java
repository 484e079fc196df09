package io.clusterapi.azure.cloud;

import io.clusterapi.azure.planning.ArmType;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the limits that Azure sets for each single resource. Nothing waits here, because one
 * observation reads many resources, and one of them must not delay the others.
 */
public final class ResourceLimits {
  /** Azure refills a scale set's bucket for lists by 10 a minute, and other clients use it too. */
  private static final Duration LIST_INTERVAL = Duration.ofSeconds(10);

  /** The longest that the lists of operations delay the next observation. */
  private static final Duration LONGEST_DELAY = LIST_INTERVAL.multipliedBy(3);

  private final InstantSource clock;
  private final boolean paced;
  private final Map<String, Instant> heldUntil = new HashMap<>();
  private final Map<String, Instant> nextList = new HashMap<>();

  /**
   * @param clock a monotonic one
   * @param paced false for a simulated cloud without limits
   */
  public ResourceLimits(InstantSource clock, boolean paced) {
    this.clock = clock;
    this.paced = paced;
  }

  /** Notes that Azure refuses these calls for some time. */
  synchronized void hold(String calls, Duration time) {
    put(heldUntil, calls, clock.instant().plus(time));
  }

  /** How long Azure still refuses these calls. */
  synchronized Optional<Duration> findHold(String calls) {
    return remaining(heldUntil, calls);
  }

  /** Notes a list of a scale set's instances. Each one delays the next observation. */
  synchronized void listed(String scaleSet) {
    if (paced) {
      Duration delay = remaining(nextList, scaleSet).orElse(Duration.ZERO).plus(LIST_INTERVAL);
      put(
          nextList,
          scaleSet,
          clock.instant().plus(delay.compareTo(LONGEST_DELAY) < 0 ? delay : LONGEST_DELAY));
    }
  }

  /** Whether an observation may list the scale set's instances. */
  synchronized boolean mayList(String scaleSet) {
    return remaining(nextList, scaleSet).isEmpty();
  }

  private Optional<Duration> remaining(Map<String, Instant> ends, String key) {
    Instant now = clock.instant();
    return Optional.ofNullable(ends.get(ArmType.key(key)))
        .filter(now::isBefore)
        .map(end -> Duration.between(now, end));
  }

  private void put(Map<String, Instant> ends, String key, Instant end) {
    Instant now = clock.instant();
    ends.values().removeIf(other -> !now.isBefore(other));
    ends.put(ArmType.key(key), end);
  }
}
