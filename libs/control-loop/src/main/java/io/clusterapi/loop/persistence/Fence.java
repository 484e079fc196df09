package io.clusterapi.loop.persistence;

import io.clusterapi.loop.concurrent.OpenFutures;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.Move;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The namespaces in which this service stands still, because their clusters move (ADR 0032). After
 * a restore, single clusters stay behind it; they take writes (ADR 0061).
 */
@ApplicationScoped
public class Fence {
  private final OpenFutures<String> writes = new OpenFutures<>();
  private volatile Move move;
  private volatile Set<String> namespaces = Set.of();
  private volatile boolean closed;
  private volatile boolean stale;
  private volatile boolean holdsAll;
  private volatile Set<ClusterName> held = Set.of();

  /** A write to a namespace that moves. */
  public static final class Moving extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /**
     * @param move names the move for people
     */
    Moving(String namespace, String move) {
      super(
          ("the namespace %s is read-only during %s."
                  + " Wait for it to finish; if it was interrupted, run the same command again, or cancel it"
                  + " with clusterctl move --abort")
              .formatted(namespace, move));
    }
  }

  /**
   * Stops new writes and new tries of operations. Planners go on until {@link #close}.
   *
   * @return completes when the earlier writes have ended
   */
  public synchronized CompletableFuture<Void> raise(Move open) {
    move = open;
    namespaces = Set.copyOf(open.namespaces());
    return writes.allOf(_ -> true);
  }

  /** Stops the planners too. */
  public void close() {
    closed = true;
  }

  public synchronized void lift() {
    namespaces = Set.of();
    closed = false;
    move = null;
  }

  /** The move that raised the fence. */
  public Optional<Move> move() {
    return Optional.ofNullable(move);
  }

  public boolean isClosed() {
    return closed;
  }

  public boolean stopsActs(String namespace) {
    return namespaces.contains(namespace);
  }

  public boolean stopsActs(ClusterKey key) {
    return stale || holdsAll || stopsActs(key.namespace()) || covers(held, key);
  }

  public boolean stopsPlanning(ClusterKey key) {
    return stale || holdsAll || (closed && stopsActs(key.namespace())) || covers(held, key);
  }

  /** Whether the views may lack records that Kafka has lost. All clusters then wait (ADR 0083). */
  public boolean hasStaleViews() {
    return stale;
  }

  public void setStaleViews(boolean stale) {
    this.stale = stale;
  }

  /** Whether the database has lost commits, or is still being checked for that (ADR 0097). */
  public boolean holdsAll() {
    return holdsAll;
  }

  public void setHoldsAll(boolean holdsAll) {
    this.holdsAll = holdsAll;
  }

  /** The clusters that wait for their release. */
  public Set<ClusterName> held() {
    return held;
  }

  public void hold(Set<ClusterName> clusters) {
    held = Set.copyOf(clusters);
  }

  /** Whether one of the names means this cluster. Shared objects are never held. */
  public static boolean covers(Set<ClusterName> names, ClusterKey key) {
    return !names.isEmpty()
        && !key.isShared()
        && (names.contains(new ClusterName(key.namespace(), key.cluster()))
            || names.contains(new ClusterName(ClusterName.ANY, key.cluster())));
  }

  /** Fails with {@link Moving} if a client's write would. */
  public Uni<Void> check(String namespace) {
    return admit(namespace, Uni.createFrom().voidItem());
  }

  /** Runs a client's write, or fails with {@link Moving}. */
  <T> Uni<T> admit(String namespace, Uni<T> write) {
    return Uni.createFrom()
        .completionStage(() -> {
          CompletableFuture<Void> ended = enter(namespace);
          // The write goes on when its client leaves.
          return write
              .onTermination()
              .invoke(() -> ended.complete(null))
              .subscribeAsCompletionStage()
              .copy();
        });
  }

  private synchronized CompletableFuture<Void> enter(String namespace) {
    if (stopsActs(namespace)) {
      throw new Moving(namespace, move.title());
    }
    return writes.open(namespace);
  }
}
