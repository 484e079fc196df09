package io.clusterapi.loop.runtime;

import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.Fence;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.MoveRows;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.model.move.Move;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/** Stops and resumes the work in the namespaces of a move. Its methods block. */
@ApplicationScoped
public class Standstill {
  private static final Logger LOG = Logger.getLogger(Standstill.class);
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final Fence fence;
  private final MoveRows moves;
  private final ClusterRows rows;
  private final ClusterStates clusters;
  private final WorkQueue queue;
  private final OperationRunner operations;
  private final List<WatchRequestListener> listeners;

  Standstill(
      Fence fence,
      MoveRows moves,
      ClusterRows rows,
      ClusterStates clusters,
      WorkQueue queue,
      OperationRunner operations,
      @All List<WatchRequestListener> listeners,
      Commits commits,
      MeterRegistry metrics) {
    this.fence = fence;
    this.moves = moves;
    this.rows = rows;
    this.clusters = clusters;
    this.queue = queue;
    this.operations = operations;
    this.listeners = listeners;
    commits.onCommit((entries, origin) -> entries.forEach(this::stopObserving));
    Gauge.builder(
            "capi.move.namespaces",
            () -> fence.move().map(move -> move.namespaces().size()).orElse(0))
        .description("Namespaces that stand still for a move")
        .register(metrics);
  }

  /** Closes the fence of a move that an earlier process began. Called before any planning. */
  void restore() {
    moves
        .open()
        .await()
        .atMost(PATIENCE)
        .ifPresent(
            move -> {
              LOG.warnf("namespaces %s stand still until %s ends", move.namespaces(), move.title());
              fence.raise(move);
              fence.close();
            });
  }

  /**
   * Lets the calls to the outside end, lets the planners store their outcomes, and stops those.
   *
   * @return false if calls are still under way after the wait
   */
  public boolean begin(Move move, Duration wait) {
    if (!fence.isClosed()) {
      boolean drained =
          CompletableFuture.allOf(fence.raise(move), operations.drain())
              .thenApply(done -> true)
              .completeOnTimeout(false, wait.toMillis(), TimeUnit.MILLISECONDS)
              .join();
      if (!drained) {
        return false;
      }
      operations.forgetFenced();
      flush();
      fence.close();
      LOG.infof("namespaces %s stand still for %s", move.namespaces(), move.title());
    }
    flush();
    return true;
  }

  /** Waits until the inputs that have reached the fenced clusters are committed. */
  public void flush() {
    reload(queue.busy());
  }

  /** Lifts the fence, and plans its clusters from what the tables hold. */
  public void end() {
    Set<ClusterKey> keys = new LinkedHashSet<>(rows.keys().await().atMost(PATIENCE));
    keys.removeIf(key -> !fence.stopsActs(key.namespace()));
    // A move writes memories, records and operations past the clusters in memory.
    flush();
    reload(clusters.inMemory());
    fence.move().ifPresent(move -> LOG.infof("%s has ended", move.title()));
    fence.lift();
    keys.forEach(queue::replan);
  }

  private void reload(Set<ClusterKey> keys) {
    List<CompletableFuture<Void>> all = new ArrayList<>();
    for (ClusterKey key : keys) {
      if (fence.stopsActs(key.namespace())) {
        Input.Reload reload = new Input.Reload(new CompletableFuture<>());
        all.add(reload.done());
        queue.submit(key, reload);
      }
    }
    CompletableFuture.allOf(all.toArray(CompletableFuture[]::new))
        .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .join();
  }

  /** No planner sees an object move away, so none takes its watch requests back. */
  private void stopObserving(JournalEntry entry) {
    if (entry.isResource()
        && entry.change() == JournalEntry.Change.DELETED
        && !entry.isDeletion()) {
      listeners.forEach(
          listener -> listener.observe(entry.clusterKey(), entry.resource().uid(), Map.of()));
    }
  }
}
