package io.clusterapi.http.load;

import java.util.HashMap;
import java.util.Map;

/**
 * Shares a capacity among users. Nobody gets more than what then remains free, so one user gets at
 * most a half, the next one a quarter, and a newcomer still finds room for something small.
 */
final class FairShares {
  private final Map<String, Long> held = new HashMap<>();
  private long free;

  FairShares(long capacity) {
    this.free = capacity;
  }

  synchronized boolean tryTake(String user, long amount) {
    if (held.getOrDefault(user, 0L) + amount > free - amount) {
      return false;
    }
    take(user, amount);
    return true;
  }

  /** Counts what is in use already, even beyond the user's share. */
  synchronized void take(String user, long amount) {
    free -= amount;
    held.compute(
        user,
        (_, before) -> {
          long after = (before == null ? 0 : before) + amount;
          return after == 0 ? null : after;
        });
  }

  void release(String user, long amount) {
    take(user, -amount);
  }
}
