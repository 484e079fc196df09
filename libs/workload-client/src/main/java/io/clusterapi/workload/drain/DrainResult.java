package io.clusterapi.workload.drain;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The Pods that are left on a Node after one pass. Pods are {@code namespace/name} and sorted, so
 * two passes without a change have equal results.
 *
 * @param terminating evicted, in this pass or before, and not gone yet
 * @param failed the Pods that could not be evicted, by reason: a PodDisruptionBudget's message or
 *     an error
 * @param later wait for Pods of a lower order before they are evicted
 * @param waitCompleted must end by themselves
 * @param waitCompletedLater must end by themselves, after Pods of a lower order
 * @param skipped do not hold the Node: DaemonSet and static Pods, and those a label or rule skips
 */
public record DrainResult(
    List<String> terminating,
    Map<String, List<String>> failed,
    List<String> later,
    List<String> waitCompleted,
    List<String> waitCompletedLater,
    List<String> skipped) {
  public DrainResult {
    terminating = List.copyOf(terminating);
    failed = java.util.Collections.unmodifiableMap(new TreeMap<>(failed));
    later = List.copyOf(later);
    waitCompleted = List.copyOf(waitCompleted);
    waitCompletedLater = List.copyOf(waitCompletedLater);
    skipped = List.copyOf(skipped);
  }

  /** Whether no Pod holds the Node any more. */
  public boolean complete() {
    return terminating.isEmpty()
        && failed.isEmpty()
        && later.isEmpty()
        && waitCompleted.isEmpty()
        && waitCompletedLater.isEmpty();
  }
}
