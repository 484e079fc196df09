package io.clusterapi.loop.fairness;

import io.clusterapi.loop.plan.ClusterKey;

/** Decides whose work may leave a {@link QueueOrder}. */
public interface Limit {
  /** Whether nobody's work may start. */
  default boolean isReached() {
    return false;
  }

  boolean admitsNamespace(String namespace);

  default boolean admitsCluster(ClusterKey key) {
    return true;
  }

  /** Work of this cluster starts. */
  void take(ClusterKey key);
}
