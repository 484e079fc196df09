package io.clusterapi.loop.runtime;

import io.clusterapi.loop.fairness.Limit;
import io.clusterapi.loop.fairness.Places;
import io.clusterapi.loop.fairness.QueueOrder;
import io.clusterapi.loop.fairness.Rank;
import io.clusterapi.loop.fairness.Storms;
import io.clusterapi.loop.plan.ClusterKey;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Operations that wait for a try. The types alternate, and each type has a {@link QueueOrder}. So
 * the bootstrap token of one machine does not wait for the certificates of 500 clusters, which take
 * two minutes on 2 cores.
 *
 * @param <T> the waiting operations
 */
final class OperationQueue<T> {
  private final Places places;
  private final Storms storms;
  private final Limit pace;
  private final ToIntFunction<String> atOnceOfType;
  private final Map<String, QueueOrder<T>> waiting = new LinkedHashMap<>();
  private final Map<String, Places> placesOfType = new HashMap<>();

  /**
   * @param atOnce most that run at the same time
   * @param atOnceOfType most of one type among them
   * @param poll polls this queue again after the pause of a storm
   */
  OperationQueue(int atOnce, ToIntFunction<String> atOnceOfType, Storms storms, Runnable poll) {
    this.storms = storms;
    this.pace = storms.pace(poll);
    this.places = new Places(atOnce);
    this.atOnceOfType = atOnceOfType;
  }

  void add(String type, T operation, Rank rank) {
    if (waiting.computeIfAbsent(type, _ -> new QueueOrder<>()).add(operation, rank)) {
      storms.enter(rank.cluster());
    }
  }

  void remove(String type, T operation, ClusterKey cluster) {
    QueueOrder<T> ofType = waiting.get(type);
    if (ofType != null && ofType.remove(operation)) {
      storms.leave(cluster);
      if (ofType.isEmpty()) {
        waiting.remove(type);
      }
    }
  }

  void clear() {
    waiting.clear();
  }

  /** The next that may run, which counts as running until {@link #ended}. */
  Optional<T> poll() {
    Iterator<Map.Entry<String, QueueOrder<T>>> types = waiting.entrySet().iterator();
    while (types.hasNext()) {
      Map.Entry<String, QueueOrder<T>> next = types.next();
      String type = next.getKey();
      QueueOrder<T> ofType = next.getValue();
      Places own = placesOfType.get(type);
      if (own == null) {
        own = new Places(atOnceOfType.applyAsInt(type));
      }
      Optional<T> operation = ofType.poll(places, own, pace);
      if (operation.isPresent()) {
        placesOfType.put(type, own);
        types.remove();
        if (!ofType.isEmpty()) {
          // Behind the other types.
          waiting.put(type, ofType);
        }
        return operation;
      }
    }
    return Optional.empty();
  }

  /** An operation of this type and cluster has ended. */
  void ended(String type, ClusterKey cluster) {
    storms.leave(cluster);
    places.free(cluster);
    Places own = placesOfType.get(type);
    own.free(cluster);
    if (own.areUnused()) {
      placesOfType.remove(type);
    }
  }
}
