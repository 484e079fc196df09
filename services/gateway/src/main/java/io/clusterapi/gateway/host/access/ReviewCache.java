package io.clusterapi.gateway.host.access;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Keeps the host's answers to reviews for a short time. */
final class ReviewCache<T> {
  private record Cached<T>(T value, long storedAt) {}

  /** A revocation must reach open watches within ten seconds. */
  private static final Duration LIFETIME = Duration.ofSeconds(5);

  private final LongSupplier nanos;
  private final Map<String, Cached<T>> answers;

  /**
   * @param capacity when the cache is full, the least recently used answer goes
   */
  ReviewCache(int capacity, LongSupplier nanos) {
    this.nanos = nanos;
    this.answers =
        new LinkedHashMap<>(64, 0.75f, true) {
          private static final long serialVersionUID = 1L;

          @Override
          protected boolean removeEldestEntry(Map.Entry<String, Cached<T>> eldest) {
            return size() > capacity;
          }
        };
  }

  synchronized Optional<T> get(String question) {
    Cached<T> found = answers.get(question);
    if (found == null) {
      return Optional.empty();
    }
    if (nanos.getAsLong() - found.storedAt() > LIFETIME.toNanos()) {
      answers.remove(question);
      return Optional.empty();
    }
    return Optional.of(found.value());
  }

  synchronized void put(String question, T value) {
    answers.put(question, new Cached<>(value, nanos.getAsLong()));
  }
}
