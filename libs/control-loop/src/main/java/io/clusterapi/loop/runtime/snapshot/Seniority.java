package io.clusterapi.loop.runtime.snapshot;

import io.clusterapi.loop.fairness.Rank;
import io.clusterapi.loop.plan.ClusterKey;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * The age of clusters. Work of an older cluster goes first: new workers of an old cluster do not
 * wait for 500 clusters that were created after it, and the first of those 500 is ready after
 * seconds instead of all after minutes (ADR 0019).
 */
@ApplicationScoped
public class Seniority {
  /** For templates and identities: every cluster of the namespace may wait for them. */
  private static final long SHARED = Long.MIN_VALUE;

  private final Map<ClusterKey, Long> ranks = new ConcurrentHashMap<>();
  private final AtomicLong next = new AtomicLong();

  /**
   * Adds the clusters that are stored. They are older than any that come later.
   *
   * @param clusters the older before the younger
   */
  public void stood(Collection<ClusterKey> clusters) {
    long rank = -clusters.size();
    for (ClusterKey clusterKey : clusters) {
      ranks.put(clusterKey, rank++);
    }
  }

  /**
   * The age of a cluster: the lower, the older. A cluster that is not known yet is the youngest.
   */
  public long of(ClusterKey clusterKey) {
    return clusterKey.isShared()
        ? SHARED
        : ranks.computeIfAbsent(clusterKey, _ -> next.getAndIncrement());
  }

  /** The rank of a cluster's work in a queue. */
  public Rank rank(ClusterKey clusterKey) {
    return new Rank(clusterKey, of(clusterKey));
  }

  void forgetAll(Predicate<ClusterKey> clusters) {
    ranks.keySet().removeIf(clusters);
  }

  /** Forgets a cluster that no longer exists. A later one of the same name is another cluster. */
  void forget(ClusterKey clusterKey) {
    ranks.remove(clusterKey);
  }
}
