package io.clusterapi.simulator.workload.store;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The paths of a cluster's Pods by Node and by owner. Guarded by the store's lock. */
final class PodIndex {
  static final String PODS = ObjectKey.prefix("", "pods", null);

  private final Map<String, NavigableSet<String>> byNode = new HashMap<>();
  private final Map<String, NavigableSet<String>> byOwner = new HashMap<>();
  private final Map<String, Integer> readyByOwner = new HashMap<>();
  private final NavigableSet<String> repelling = new TreeSet<>();

  /** Either version may be null, or of another kind. */
  void replace(Version before, Version after) {
    if (before != null && before.pod != null) {
      remove(byNode, before.pod.node(), before.path);
      remove(byOwner, before.pod.owner(), before.path);
      repelling.remove(before.path);
      if (before.pod.ready()) {
        readyByOwner.computeIfPresent(before.pod.owner(), (_, n) -> n == 1 ? null : n - 1);
      }
    }
    if (after != null && after.pod != null) {
      byNode.computeIfAbsent(after.pod.node(), _ -> new TreeSet<>()).add(after.path);
      byOwner.computeIfAbsent(after.pod.owner(), _ -> new TreeSet<>()).add(after.path);
      if (after.pod.repels()) {
        repelling.add(after.path);
      }
      if (after.pod.ready()) {
        readyByOwner.merge(after.pod.owner(), 1, Integer::sum);
      }
    }
  }

  private static void remove(Map<String, NavigableSet<String>> index, String key, String path) {
    NavigableSet<String> paths = index.get(key);
    paths.remove(path);
    if (paths.isEmpty()) {
      index.remove(key);
    }
  }

  NavigableSet<String> on(String node) {
    return byNode.getOrDefault(node, Collections.emptyNavigableSet());
  }

  NavigableSet<String> of(String owner) {
    return byOwner.getOrDefault(owner, Collections.emptyNavigableSet());
  }

  int ready(String owner) {
    return readyByOwner.getOrDefault(owner, 0);
  }

  NavigableSet<String> repelling() {
    return repelling;
  }
}
