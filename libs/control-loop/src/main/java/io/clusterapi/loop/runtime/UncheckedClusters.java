package io.clusterapi.loop.runtime;

import io.clusterapi.loop.persistence.ClusterRows.Survey;
import io.clusterapi.loop.plan.ClusterKey;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The clusters that this process has not planned since it took them, and the order of their check:
 *
 * <ol>
 *   <li>those whose deadline has come,
 *   <li>those that were written last, since their last input may be unplanned, and shared objects,
 *   <li>those of a namespace in which a shared object has changed, since they may read it,
 *   <li>all others, the later written before the earlier.
 * </ol>
 *
 * A cluster leaves with its first input, whatever that is.
 */
final class UncheckedClusters {
  /** A write counts as recent if PostgreSQL ran fewer transactions between it and the last one. */
  static final int RECENT_TRANSACTIONS = 2_000;

  /**
   * The next cluster to check.
   *
   * @param pressing false if nothing suggests that it waits for its check
   */
  record Next(ClusterKey key, boolean pressing) {}

  private record Deadline(ClusterKey key, Instant at) {}

  /** The clusters whose survey is under way. */
  private final List<Predicate<ClusterKey>> expected = new ArrayList<>();

  /** Those of them that had an input meanwhile. */
  private final Set<ClusterKey> early = new HashSet<>();

  private final Set<ClusterKey> unchecked = new LinkedHashSet<>();

  // These only give the order. They may still name clusters that have left.
  private final Queue<Deadline> deadlines = new PriorityQueue<>(Comparator.comparing(Deadline::at));
  private final Queue<ClusterKey> recent = new ArrayDeque<>();
  private final Deque<ClusterKey> readers = new ArrayDeque<>();
  private final Map<String, Deque<ClusterKey>> byNamespace = new HashMap<>();

  /** Counts these clusters as unchecked before it is known which of them exist. */
  synchronized void expect(Predicate<ClusterKey> clusters) {
    early.removeIf(clusters);
    expected.add(clusters);
  }

  /**
   * Takes the survey of expected clusters.
   *
   * @param hints the deadlines that their former owner saved
   * @return the unchecked clusters with work, which need no place in the order
   */
  synchronized List<ClusterKey> add(
      Predicate<ClusterKey> clusters, List<Survey> stored, Map<ClusterKey, Instant> hints) {
    List<Survey> left =
        stored.stream()
            .filter(one -> !early.contains(one.key()))
            .sorted(Comparator.comparingInt(Survey::rest))
            .toList();
    for (Survey one : left) {
      ClusterKey key = one.key();
      unchecked.add(key);
      byNamespace.computeIfAbsent(key.namespace(), _ -> new ArrayDeque<>()).push(key);
      if (hints.containsKey(key)) {
        deadlines.add(new Deadline(key, hints.get(key)));
      }
      if (key.isShared() || (long) one.rest() - left.getFirst().rest() < RECENT_TRANSACTIONS) {
        recent.add(key);
      }
    }
    expected.remove(clusters);
    if (expected.isEmpty()) {
      early.clear();
    }
    return stored.stream()
        .filter(one -> one.hasWork() && unchecked.contains(one.key()))
        .map(Survey::key)
        .toList();
  }

  /** Notes an input of a cluster. Answers whether it is the first, which must plan every object. */
  synchronized boolean take(ClusterKey key) {
    boolean first = expected.stream().anyMatch(clusters -> clusters.test(key)) && early.add(key);
    return unchecked.remove(key) || first;
  }

  /**
   * Moves the clusters of a namespace ahead, once. Only its first plan tells which shared objects a
   * cluster reads, so a change of those wakes no unchecked cluster.
   */
  synchronized void sharedChanged(String namespace) {
    Deque<ClusterKey> keys = byNamespace.remove(namespace);
    if (keys != null) {
      keys.forEach(readers::push);
    }
  }

  /** The cluster to check next. It stays unchecked until {@link #take}. */
  synchronized Optional<Next> next(Instant now) {
    while (!deadlines.isEmpty() && !deadlines.peek().at().isAfter(now)) {
      if (unchecked.contains(deadlines.peek().key())) {
        return Optional.of(new Next(deadlines.peek().key(), true));
      }
      deadlines.remove();
    }
    if (unchecked.isEmpty()) {
      deadlines.clear();
      byNamespace.clear();
    }
    return findFirst(recent)
        .map(key -> new Next(key, true))
        .or(() ->
            findFirst(readers)
                .or(() -> unchecked.stream().findFirst())
                .map(key -> new Next(key, false)));
  }

  private Optional<ClusterKey> findFirst(Queue<ClusterKey> order) {
    while (!order.isEmpty() && !unchecked.contains(order.peek())) {
      order.remove();
    }
    return Optional.ofNullable(order.peek());
  }

  /** Forgets the clusters that another replica gets. */
  synchronized void forget(Predicate<ClusterKey> leaving) {
    unchecked.removeIf(leaving);
  }

  synchronized boolean awaitsSurvey() {
    return !expected.isEmpty();
  }

  /** The surveyed clusters that are unchecked. */
  synchronized List<ClusterKey> keys() {
    return List.copyOf(unchecked);
  }

  /** Zero only when the check is over: a survey that is under way counts as one cluster. */
  synchronized int count() {
    return unchecked.size() + expected.size();
  }
}
