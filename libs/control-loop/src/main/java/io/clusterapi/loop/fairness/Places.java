package io.clusterapi.loop.fairness;

import io.clusterapi.loop.plan.ClusterKey;
import java.util.HashMap;
import java.util.Map;

/**
 * A limit on the work that is under way. A fair order alone is not enough: a storm would hold all
 * places, and each may wait long for a cloud. So the last eighth is kept for namespaces that hold
 * few places, and the last quarter for clusters that hold few. It is not safe for several threads.
 */
public final class Places implements Limit {
  private final int reserve;
  private final int few;
  private final Map<String, Integer> ofNamespace = new HashMap<>();
  private final Map<ClusterKey, Integer> ofCluster = new HashMap<>();
  private int free;

  public Places(int count) {
    this.free = count;
    this.reserve = count / 8;
    this.few = Math.max(1, reserve / 2);
  }

  /** Frees a place that {@link QueueOrder#poll} has taken for this cluster. */
  public void free(ClusterKey key) {
    ofNamespace.computeIfPresent(key.namespace(), (_, held) -> held > 1 ? held - 1 : null);
    ofCluster.computeIfPresent(key, (_, held) -> held > 1 ? held - 1 : null);
    free++;
  }

  /** Whether nobody holds a place. */
  public boolean areUnused() {
    return ofCluster.isEmpty();
  }

  @Override
  public boolean isReached() {
    return free <= 0;
  }

  @Override
  public boolean admitsNamespace(String namespace) {
    return free > reserve || ofNamespace.getOrDefault(namespace, 0) < few;
  }

  @Override
  public boolean admitsCluster(ClusterKey key) {
    return free > 2 * reserve || ofCluster.getOrDefault(key, 0) < few;
  }

  @Override
  public void take(ClusterKey key) {
    ofNamespace.merge(key.namespace(), 1, Integer::sum);
    ofCluster.merge(key, 1, Integer::sum);
    free--;
  }
}
