package io.clusterapi.loop.fairness;

import io.clusterapi.loop.plan.ClusterKey;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The order of every queue that clusters share. It chooses a namespace, then one of its clusters,
 * and then that cluster's earliest item. It is not safe for several threads.
 *
 * <p>The older cluster goes first, so the first of 500 new clusters is ready after seconds instead
 * of all after minutes. But the namespaces take every second turn in rotation, and the clusters of
 * a namespace take every fourth of its turns in rotation. So a storm of any size and age in one
 * namespace puts at most two items before that of a neighbour.
 *
 * @param <T> what waits; equal values wait once
 */
public final class QueueOrder<T> {
  private static final int NAMESPACES_ROTATE = 2;
  private static final int CLUSTERS_ROTATE = 4;

  private final Lanes<String, Lanes<ClusterKey, Set<T>>> namespaces =
      new Lanes<>(NAMESPACES_ROTATE);
  private final Map<T, ClusterKey> waiting = new HashMap<>();

  /** Adds a value, and answers whether it is new. One that waits already keeps its place. */
  public boolean add(T item, Rank rank) {
    ClusterKey key = rank.cluster();
    if (waiting.putIfAbsent(item, key) != null) {
      return false;
    }
    Lanes<ClusterKey, Set<T>> clusters =
        namespaces.open(key.namespace(), rank.seniority(), () -> new Lanes<>(CLUSTERS_ROTATE));
    clusters.open(key, rank.seniority(), LinkedHashSet::new).add(item);
    namespaces.setSeniority(key.namespace(), clusters.seniority());
    return true;
  }

  /**
   * Removes and answers the next value that all these limits admit. Its cluster then holds one
   * place of each {@link Places}, which the caller frees.
   */
  public Optional<T> poll(Limit... limits) {
    if (Arrays.stream(limits).anyMatch(Limit::isReached)) {
      return Optional.empty();
    }
    Optional<T> next =
        namespaces.offerTurn((namespace, clusters) ->
            Arrays.stream(limits).allMatch(each -> each.admitsNamespace(namespace))
                ? choose(clusters, limits)
                : Optional.empty());
    next.ifPresent(item -> {
      Arrays.stream(limits).forEach(each -> each.take(waiting.get(item)));
      remove(item);
    });
    return next;
  }

  private Optional<T> choose(Lanes<ClusterKey, Set<T>> clusters, Limit... limits) {
    return clusters.offerTurn((key, items) ->
        Arrays.stream(limits).allMatch(each -> each.admitsCluster(key))
            ? Optional.of(items.iterator().next())
            : Optional.empty());
  }

  /** Removes a value. Answers whether it waited. */
  public boolean remove(T item) {
    ClusterKey key = waiting.remove(item);
    if (key == null) {
      return false;
    }
    Lanes<ClusterKey, Set<T>> clusters = namespaces.get(key.namespace());
    Set<T> items = clusters.get(key);
    items.remove(item);
    if (items.isEmpty()) {
      clusters.close(key);
      if (clusters.isEmpty()) {
        namespaces.close(key.namespace());
      } else {
        namespaces.setSeniority(key.namespace(), clusters.seniority());
      }
    }
    return true;
  }

  public boolean isEmpty() {
    return waiting.isEmpty();
  }

  public int size() {
    return waiting.size();
  }
}
