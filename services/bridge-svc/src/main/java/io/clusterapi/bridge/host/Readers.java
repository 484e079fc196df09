package io.clusterapi.bridge.host;

import io.clusterapi.bridge.planning.ObjectName;
import io.clusterapi.loop.plan.ClusterKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Records which clusters have read which objects in their last plan. */
final class Readers {
  private final Map<ObjectName, Set<ClusterKey>> byObject = new HashMap<>();
  private final Map<ClusterKey, Set<ObjectName>> byCluster = new HashMap<>();

  synchronized void add(ClusterKey cluster, ObjectName object) {
    byObject.computeIfAbsent(object, _ -> new HashSet<>()).add(cluster);
    byCluster.computeIfAbsent(cluster, _ -> new HashSet<>()).add(object);
  }

  synchronized void forget(ClusterKey cluster) {
    for (ObjectName object : byCluster.getOrDefault(cluster, Set.of())) {
      Set<ClusterKey> readers = byObject.get(object);
      readers.remove(cluster);
      if (readers.isEmpty()) {
        byObject.remove(object);
      }
    }
    byCluster.remove(cluster);
  }

  synchronized Set<ClusterKey> of(ObjectName object) {
    return Set.copyOf(byObject.getOrDefault(object, Set.of()));
  }

  synchronized Set<ClusterKey> all() {
    return Set.copyOf(byCluster.keySet());
  }
}
