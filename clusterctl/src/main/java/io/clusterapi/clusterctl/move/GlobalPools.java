package io.clusterapi.clusterctl.move;

import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Both planes have a global address pool after a move, and neither sees the addresses of the other.
 * So the pool must be paused, and all its addresses must move together. Pure.
 */
final class GlobalPools {
  private static final String KIND = "GlobalInClusterIPPool";
  private static final String PAUSED = "cluster.x-k8s.io/paused";

  private GlobalPools() {}

  static boolean isPool(MoveEntry entry) {
    return entry.kind().equals(KIND);
  }

  static boolean isPaused(MoveItem pool) {
    return pool.content().at("/metadata/annotations").has(PAUSED);
  }

  /**
   * @param entries all entries of the source
   * @param uses for each object's key, the keys of the objects that it uses
   * @param paused the keys of the paused pools
   */
  static List<String> problems(
      MovePlan plan, List<MoveEntry> entries, Map<String, Set<String>> uses, Set<String> paused) {
    List<String> problems = new ArrayList<>();
    for (MoveEntry pool : plan.copied().stream().filter(GlobalPools::isPool).toList()) {
      List<String> staying =
          entries.stream()
              .filter(entry ->
                  entry.kind().equals("IPAddress")
                      && !plan.namespaces().contains(entry.namespace()))
              .filter(entry -> uses.getOrDefault(entry.key(), Set.of()).contains(pool.key()))
              .map(MoveEntry::namespace)
              .distinct()
              .sorted()
              .toList();
      if (!staying.isEmpty()) {
        problems.add(
            ("%s has also allocated addresses in namespaces that are not being moved: %s.\nMove all"
                    + " namespaces that use the pool together, with --all-namespaces.")
                .formatted(pool.key(), String.join(", ", staying)));
      }
      if (!paused.contains(pool.key())) {
        problems.add(
            ("%s would allocate the same addresses in the source and the target.\nAnnotate it"
                    + " with %s.\nAfter the move, remove the annotation in the target only.")
                .formatted(pool.key(), PAUSED));
      }
    }
    return problems;
  }
}
