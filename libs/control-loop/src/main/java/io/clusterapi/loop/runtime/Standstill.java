package io.clusterapi.loop.runtime;

import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.Fence;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.move.MoveRounds;
import io.clusterapi.loop.persistence.move.MoveRows;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.recovery.DatabaseRecovery;
import io.clusterapi.loop.recovery.KafkaRecovery;
import io.clusterapi.loop.runtime.snapshot.ClusterStates;
import io.clusterapi.model.move.ClusterName;
import io.clusterapi.model.move.HeldCluster;
import io.clusterapi.model.move.Move;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Stops and resumes the work in the namespaces of a move. The leader begins a round for each step,
 * and every replica follows it by {@link #align}. Its methods block.
 */
@ApplicationScoped
public class Standstill {
  private static final Logger LOG = Logger.getLogger(Standstill.class);
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** The longest wait for the calls and the other replicas in one round. */
  private static final Duration ROUND = Duration.ofSeconds(4);

  private static final Duration LOOK_AGAIN = Duration.ofMillis(25);

  private final KafkaRecovery recovery;
  private final DatabaseRecovery database;
  private final MoveRounds rounds;
  private final Commits commits;
  private final Fence fence;
  private final MoveRows moves;
  private final ClusterRows rows;
  private final ClusterStates clusters;
  private final WorkQueue queue;
  private final OperationRunner operations;
  private final List<WatchRequestListener> listeners;
  private volatile long alignedRound;

  Standstill(
      MoveRounds rounds,
      Fence fence,
      MoveRows moves,
      ClusterRows rows,
      ClusterStates clusters,
      WorkQueue queue,
      OperationRunner operations,
      @All List<WatchRequestListener> listeners,
      Commits commits,
      MeterRegistry metrics,
      KafkaRecovery recovery,
      DatabaseRecovery database) {
    this.database = database;
    this.recovery = recovery;
    this.rounds = rounds;
    this.commits = commits;
    this.fence = fence;
    this.moves = moves;
    this.rows = rows;
    this.clusters = clusters;
    this.queue = queue;
    this.operations = operations;
    this.listeners = listeners;
    commits.onCommit((entries, _) -> entries.forEach(this::stopObserving));
    Gauge.builder(
            "capi.move.namespaces",
            () -> fence.move().map(move -> move.namespaces().size()).orElse(0))
        .description("Namespaces that are paused for a move")
        .register(metrics);
    Gauge.builder("capi.restore.held.clusters", () -> fence.held().size())
        .description(
            "Number of restored clusters that are on hold: they are not reconciled until an"
                + " administrator releases them")
        .register(metrics);
  }

  /**
   * Lets the calls to the outside end, lets the planners store their outcomes, and stops those.
   *
   * @return false if calls are still under way after the wait
   */
  public boolean begin(Duration wait) {
    return awaitRound(wait);
  }

  /**
   * Waits until the inputs that have reached the fenced clusters are committed.
   *
   * @return false if a replica has not said so in time
   */
  public boolean flush() {
    return awaitRound(ROUND);
  }

  /** Lifts the fence, and plans its clusters from what the tables hold. */
  public void end() {
    // A late replica finds by itself that the move has ended.
    awaitRound(ROUND);
  }

  /**
   * Makes the fence of this replica match the stored move, and commits the inputs behind it.
   *
   * @return false if calls are still under way
   */
  boolean align(long round) {
    // Read before the single holds: a recovery stores those before it ends.
    boolean holdsAll = database.follow();
    alignRecovery();
    Optional<Move> open = moves.open().await().atMost(PATIENCE);
    // Read after the move: a restore stores them before it ends.
    alignHeld();
    if (!holdsAll && fence.holdsAll()) {
      resumeAll(() -> fence.setHoldsAll(false));
    }
    if (open.isPresent() || fence.move().isPresent()) {
      commits.followAll().await().atMost(PATIENCE);
    }
    if (fence.move().isPresent() && !fence.move().map(Move::id).equals(open.map(Move::id))) {
      endHere();
    }
    if (open.isPresent() && !beginHere(open.get())) {
      return false;
    }
    alignedRound = round;
    return true;
  }

  /** Follows a recovery of Kafka, and plans all clusters when it has finished. */
  private void alignRecovery() {
    if (!recovery.follow() && fence.hasStaleViews()) {
      resumeAll(() -> fence.setStaleViews(false));
      LOG.info("the Kafka topics have been rebuilt from the database; reconciliation has resumed");
    }
  }

  private void resumeAll(Runnable lift) {
    Set<ClusterKey> keys = new LinkedHashSet<>(rows.keys().await().atMost(PATIENCE));
    lift.run();
    keys.addAll(clusters.inMemory());
    keys.forEach(queue::replan);
  }

  /** Follows the stored holds, and plans the clusters that were released. */
  private void alignHeld() {
    Set<ClusterName> held =
        moves.held().await().atMost(PATIENCE).stream()
            .map(HeldCluster::cluster)
            .collect(Collectors.toSet());
    Set<ClusterName> released = new HashSet<>(fence.held());
    released.removeAll(held);
    Set<ClusterKey> stored = released.isEmpty() ? Set.of() : rows.keys().await().atMost(PATIENCE);
    fence.hold(held);
    Stream.concat(stored.stream(), clusters.inMemory().stream())
        .filter(key -> Fence.covers(released, key))
        .distinct()
        .forEach(queue::replan);
  }

  private boolean awaitRound(Duration wait) {
    long deadline = System.nanoTime() + wait.toNanos();
    long round = rounds.begin().await().atMost(PATIENCE);
    while (alignedRound < round || !rounds.isComplete(round).await().atMost(PATIENCE)) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      LockSupport.parkNanos(LOOK_AGAIN.toNanos());
    }
    return true;
  }

  private boolean beginHere(Move move) {
    if (!fence.isClosed()) {
      boolean drained =
          CompletableFuture.allOf(fence.raise(move), operations.drain(this::isFenced))
              .thenApply(_ -> true)
              .completeOnTimeout(false, ROUND.toMillis(), TimeUnit.MILLISECONDS)
              .join();
      if (!drained) {
        return false;
      }
      operations.forgetClusters(this::isFenced);
      flushHere();
      fence.close();
      LOG.infof("namespaces %s are paused for %s", move.namespaces(), move.title());
    }
    flushHere();
    return true;
  }

  private void flushHere() {
    reload(queue.busy());
  }

  private void endHere() {
    Set<ClusterKey> keys = new LinkedHashSet<>(rows.keys().await().atMost(PATIENCE));
    keys.removeIf(key -> !fence.stopsActs(key.namespace()));
    // A move writes memories, records and operations past the clusters in memory.
    flushHere();
    reload(clusters.inMemory());
    fence.move().ifPresent(move -> LOG.infof("%s has ended", move.title()));
    fence.lift();
    keys.forEach(queue::replan);
  }

  private void reload(Set<ClusterKey> keys) {
    queue
        .reload(keys.stream().filter(this::isFenced).toList())
        .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .join();
  }

  private boolean isFenced(ClusterKey key) {
    return fence.stopsActs(key.namespace());
  }

  /** Stops observing an object that moved to another plane. No planner sees that move. */
  private void stopObserving(JournalEntry entry) {
    if (entry.isResource()
        && entry.change() == JournalEntry.Change.DELETED
        && !entry.isDeletion()) {
      listeners.forEach(
          listener -> listener.observe(entry.clusterKey(), entry.resource().uid(), Map.of()));
    }
  }
}
