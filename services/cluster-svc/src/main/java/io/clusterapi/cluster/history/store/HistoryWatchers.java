package io.clusterapi.cluster.history.store;

import io.clusterapi.loop.plan.ClusterKey;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Wakes the watches of a cluster when it has new entries. */
@ApplicationScoped
public class HistoryWatchers {
  private final Map<ClusterKey, Set<Runnable>> watchers = new HashMap<>();
  private final List<Consumer<ClusterKey>> ofAll = new ArrayList<>();

  /** Adds a lasting watcher of all clusters. It must not block. */
  public synchronized void addForAll(Consumer<ClusterKey> watcher) {
    ofAll.add(watcher);
  }

  /**
   * Adds a watcher. It must not block, since the writer calls it.
   *
   * @return removes the watcher
   */
  public synchronized Runnable add(ClusterKey cluster, Runnable watcher) {
    watchers.computeIfAbsent(cluster, _ -> new HashSet<>()).add(watcher);
    return () -> remove(cluster, watcher);
  }

  private synchronized void remove(ClusterKey cluster, Runnable watcher) {
    watchers.computeIfPresent(
        cluster,
        (_, present) -> {
          present.remove(watcher);
          return present.isEmpty() ? null : present;
        });
  }

  synchronized void wake(ClusterKey cluster) {
    watchers.getOrDefault(cluster, Set.of()).forEach(Runnable::run);
    ofAll.forEach(watcher -> watcher.accept(cluster));
  }
}
