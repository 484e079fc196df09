package io.clusterapi.controlplane.operation.snapshot;

import io.clusterapi.controlplane.planning.snapshot.SnapshotReason;
import io.clusterapi.loop.operation.OperationFailure;
import io.smallrye.mutiny.Uni;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Limits the operations on snapshot stores, which hold memory and a thread for minutes. One
 * namespace gets at most half of the places.
 *
 * <p>An operation that finds no place is tried again later, and its namespace stays in line
 * meanwhile. A free place is kept for the namespace that holds the fewest, and among equals for the
 * one that has waited longest.
 */
public final class TransferPlaces {
  static final int OF_A_STORE = 2;

  /** Longer than any pause between two tries. A namespace that stays away longer has given up. */
  private static final Duration TURN_KEPT = Duration.ofSeconds(45);

  private final int all;
  private final Clock clock;
  private final List<String> holders = new ArrayList<>();

  /** The waiting namespaces in the order of their arrival, each with the time of its last try. */
  private final Map<String, Instant> line = new LinkedHashMap<>();

  private TransferPlaces(int all, Clock clock) {
    this.all = all;
    this.clock = clock;
  }

  static TransferPlaces forSnapshots(Clock clock) {
    return new TransferPlaces(6, clock);
  }

  /** Restores have places of their own, so that they never wait for snapshots. */
  public static TransferPlaces forRestores(Clock clock) {
    return new TransferPlaces(4, clock);
  }

  /** Runs the work if it is the namespace's turn, and else fails as throttled. */
  public <T> Uni<T> run(String namespace, Supplier<Uni<? extends T>> work) {
    return Uni.createFrom()
        .deferred(() -> {
          take(namespace);
          return Uni.createFrom()
              .<T>deferred(work)
              .onTermination()
              .invoke(() -> release(namespace));
        });
  }

  private synchronized void take(String namespace) {
    Instant now = clock.instant();
    line.values().removeIf(asked -> asked.plus(TURN_KEPT).isBefore(now));
    line.put(namespace, now);
    boolean hasTurn =
        line.keySet().stream()
            .filter(waiting -> countHeld(waiting) < all / 2)
            .sorted(Comparator.comparingInt(this::countHeld))
            .limit(all - holders.size())
            .anyMatch(namespace::equals);
    if (!hasTurn) {
      throw OperationFailure.throttled(
          SnapshotReason.Queued.name(), "waiting for other snapshot transfers to finish", null);
    }
    line.remove(namespace);
    holders.add(namespace);
  }

  private int countHeld(String namespace) {
    return Collections.frequency(holders, namespace);
  }

  private synchronized void release(String namespace) {
    holders.remove(namespace);
  }
}
