package io.clusterapi.loop.runtime;

import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.snapshot.ClusterStates;
import io.quarkus.arc.All;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jboss.logging.Logger;

/** Begins and ends the work of a replica on the clusters of some partitions. */
@ApplicationScoped
class Handover {
  private static final Logger LOG = Logger.getLogger(Handover.class);

  /** The next owner tries an operation again whose outcome was not stored within this time. */
  private static final Duration OUTCOMES = Duration.ofSeconds(5);

  /** Tries may wait for a cloud's rate limit. A replica that waits longer for one ends. */
  private static final Duration LONGEST_TRY = Duration.ofMinutes(5);

  private final Ownership ownership;
  private final ClusterStates clusters;
  private final BackgroundCheck check;
  private final WorkQueue queue;
  private final OperationRunner operations;
  private final WatchedObjects watched;
  private final List<WatchRequestListener> listeners;

  Handover(
      Ownership ownership,
      ClusterStates clusters,
      BackgroundCheck check,
      WorkQueue queue,
      OperationRunner operations,
      WatchedObjects watched,
      @All List<WatchRequestListener> listeners,
      Commits commits) {
    this.ownership = ownership;
    this.clusters = clusters;
    this.check = check;
    this.queue = queue;
    this.operations = operations;
    this.watched = watched;
    this.listeners = listeners;
    commits.onCommit((entries, _) -> entries.forEach(this::stopObservingIfMoved));
  }

  /** Begins to plan every cluster of open partitions once. It does not wait for that. */
  void begin(Set<Integer> partitions) {
    check.begin(partitions, within(partitions));
  }

  /**
   * Lets the tries of draining partitions end, stores their outcomes, and forgets the clusters.
   * Blocks.
   */
  void end(Set<Integer> partitions) {
    Predicate<ClusterKey> leaving = within(partitions);
    if (!completes(operations.drain(leaving), LONGEST_TRY)) {
      throw ownership.superseded(
          "a running operation prevents this replica from releasing partitions " + partitions);
    }
    operations.forgetClusters(leaving);
    // The next owner checks them.
    queue.unchecked().forget(leaving);
    completes(queue.reload(select(queue.busy(), leaving)), OUTCOMES);
    ownership.close(partitions);
    Set<ClusterKey> last = new HashSet<>(queue.busy());
    // The shared ones stay in memory, without their operations and observations.
    clusters.allShared().forEach(state -> last.add(state.key()));
    queue.reload(select(last, leaving)).join();
    watched.select(leaving).forEach(this::stopObserving);
    clusters.forget(leaving);
    LOG.infof("this process is releasing partitions %s", partitions);
  }

  /** An object has joined a cluster of another replica, so no planner here sees it again. */
  private void stopObservingIfMoved(JournalEntry entry) {
    if (entry.isResource() && ownership.partitionTerm(entry.clusterKey()) == Ownership.ELSEWHERE) {
      String uid = entry.resource().uid();
      watched.findCluster(uid).ifPresent(key -> stopObserving(uid, key));
    }
  }

  private void stopObserving(String uid, ClusterKey key) {
    listeners.forEach(listener -> listener.observe(key, uid, Map.of()));
  }

  private Predicate<ClusterKey> within(Set<Integer> partitions) {
    return key -> partitions.contains(ownership.partitionOf(key));
  }

  private static List<ClusterKey> select(Set<ClusterKey> keys, Predicate<ClusterKey> test) {
    return keys.stream().filter(test).toList();
  }

  private static boolean completes(CompletableFuture<Void> work, Duration wait) {
    return work.thenApply(_ -> true)
        .completeOnTimeout(false, wait.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }
}
