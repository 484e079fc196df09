package io.clusterapi.loop.fairness;

import io.smallrye.mutiny.Uni;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Stands before something that serves in the order of arrival, such as a pool of connections. It
 * lets only some callers in at a time, so the long queue forms here, in {@link QueueOrder}.
 */
public final class Gate {
  private final QueueOrder<CompletableFuture<Void>> waiting = new QueueOrder<>();
  private final Places places;

  /** Work that ends at once must not admit its successor recursively: queues can be long. */
  private final Set<Thread> handingOver = ConcurrentHashMap.newKeySet();

  public Gate(int atOnce) {
    this.places = new Places(atOnce);
  }

  /** Subscribes to the work in its turn. The work must not wait for this gate again. */
  public <T> Uni<T> pass(Rank rank, Uni<T> work) {
    return Uni.createFrom()
        .deferred(() -> {
          CompletableFuture<Void> turn = new CompletableFuture<>();
          synchronized (this) {
            waiting.add(turn, rank);
          }
          admit();
          return Uni.createFrom()
              .completionStage(turn)
              .chain(() -> work)
              .onTermination()
              .invoke(() -> leave(turn, rank));
        });
  }

  /** Whether nobody waits or is inside. */
  public synchronized boolean isIdle() {
    return waiting.isEmpty() && places.areUnused();
  }

  private void leave(CompletableFuture<Void> turn, Rank rank) {
    synchronized (this) {
      if (!waiting.remove(turn)) {
        places.free(rank.cluster());
      }
    }
    if (handingOver.add(Thread.currentThread())) {
      try {
        admit();
      } finally {
        handingOver.remove(Thread.currentThread());
      }
    }
  }

  private void admit() {
    for (var next = poll(); next.isPresent(); next = poll()) {
      next.get().complete(null);
    }
  }

  private synchronized Optional<CompletableFuture<Void>> poll() {
    return waiting.poll(places);
  }
}
