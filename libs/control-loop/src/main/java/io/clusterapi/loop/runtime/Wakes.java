package io.clusterapi.loop.runtime;

import io.clusterapi.loop.plan.ClusterKey;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Deadlines of objects. Kept in memory only: a deadline is computed from stored state, and every
 * object is planned after a start, so it is computed again (ADR 0005).
 */
@ApplicationScoped
class Wakes {
  /** A planner that asks for an instant in the past must not spin. */
  private static final Duration SOONEST = Duration.ofMillis(20);

  /** A far deadline reads the clock again this often, since somebody may set it forward. */
  private static final Duration FARTHEST = Duration.ofHours(6);

  private final Vertx vertx;
  private final Clock clock;
  private final Map<String, Wake> wakes = new ConcurrentHashMap<>();
  private volatile Consumer<ClusterKey> changed = _ -> {};

  private static final class Wake {
    final ClusterKey clusterKey;
    final Instant at;
    volatile long timer;

    Wake(ClusterKey clusterKey, Instant at) {
      this.clusterKey = clusterKey;
      this.at = at;
    }
  }

  Wakes(Vertx vertx, Clock clock) {
    this.vertx = vertx;
    this.clock = clock;
  }

  /** Names the listener that learns of each cluster whose deadlines have changed. */
  void onChange(Consumer<ClusterKey> listener) {
    changed = listener;
  }

  /** The earliest deadline of each of these clusters that has one. */
  Map<ClusterKey, Instant> findEarliest(Set<ClusterKey> clusters) {
    Map<ClusterKey, Instant> earliest = new HashMap<>();
    for (Wake wake : wakes.values()) {
      if (clusters.contains(wake.clusterKey)) {
        earliest.merge(wake.clusterKey, wake.at, (one, other) -> one.isBefore(other) ? one : other);
      }
    }
    return earliest;
  }

  /** Sets the deadline of an object unless it has an earlier one. */
  void atLatest(ClusterKey clusterKey, String uid, Instant at, BiConsumer<ClusterKey, String> due) {
    Wake before = wakes.get(uid);
    if (before == null || !before.clusterKey.equals(clusterKey) || before.at.isAfter(at)) {
      set(clusterKey, uid, at, due);
    }
  }

  /** Sets the one deadline of an object; null for none. */
  void set(ClusterKey clusterKey, String uid, Instant at, BiConsumer<ClusterKey, String> due) {
    Wake before = wakes.get(uid);
    if (before != null) {
      // An object that moved to another cluster is planned there. Nobody finds it where it was.
      if (before.at.equals(at) && before.clusterKey.equals(clusterKey)) {
        return;
      }
      vertx.cancelTimer(before.timer);
      wakes.remove(uid, before);
      changed.accept(before.clusterKey);
    }
    if (at == null) {
      return;
    }
    // Stored before it is scheduled. A busy thread may take longer than the shortest delay, and a
    // deadline that is stored after it fired would block all later ones.
    Wake wake = new Wake(clusterKey, at);
    wakes.put(uid, wake);
    schedule(uid, wake, due);
    changed.accept(clusterKey);
  }

  private void schedule(String uid, Wake wake, BiConsumer<ClusterKey, String> due) {
    Duration delay = Duration.between(clock.instant(), wake.at);
    boolean far = delay.compareTo(FARTHEST) > 0;
    wake.timer =
        vertx.setTimer(
            far ? FARTHEST.toMillis() : Collections.max(List.of(delay, SOONEST)).toMillis(),
            _ -> {
              if (far && wakes.get(uid) == wake) {
                schedule(uid, wake, due);
              } else if (wakes.remove(uid, wake)) {
                due.accept(wake.clusterKey, uid);
                changed.accept(wake.clusterKey);
              }
            });
  }
}
