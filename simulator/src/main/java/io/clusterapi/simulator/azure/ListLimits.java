package io.clusterapi.simulator.azure;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The bucket that each scale set has for lists of its instances: 30 calls, and 10 a minute. */
final class ListLimits {
  private static final Duration REFILL = Duration.ofSeconds(6);
  private static final Duration WHOLE = REFILL.multipliedBy(30);

  private final Optional<InstantSource> clock;

  /** When each bucket that is not full will be full again. */
  private final Map<String, Instant> fullAt = new HashMap<>();

  /**
   * @param clock empty for no limits
   */
  ListLimits(Optional<InstantSource> clock) {
    this.clock = clock;
  }

  /** Takes a call from the bucket of a list. If it has none, answers the seconds until it has. */
  synchronized Optional<Long> take(ArmId list) {
    if (clock.isEmpty()) {
      return Optional.empty();
    }
    Instant now = clock.get().instant();
    // The second case is a clock that was set back.
    fullAt.values().removeIf(full -> !full.isAfter(now) || full.isAfter(now.plus(WHOLE)));
    Instant full = fullAt.getOrDefault(list.key(), now).plus(REFILL);
    if (full.isAfter(now.plus(WHOLE))) {
      return Optional.of(Duration.between(now.plus(WHOLE), full).toSeconds() + 1);
    }
    fullAt.put(list.key(), full);
    return Optional.empty();
  }
}
