package io.clusterapi.cluster.chart;

import io.clusterapi.cluster.planning.addon.AddonReason;
import io.clusterapi.cluster.planning.addon.HelmWork;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.plan.ClusterKey;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;

/**
 * Bounds the processes of Helm. A namespace leaves one to the others, and a release has at most
 * one. Calls that wait for Pods leave one more to the CNI plugin that those Pods need.
 */
public final class HelmTurns {
  private static final Duration PAUSE = Duration.ofSeconds(3);
  private final int most;
  private final Set<Turn> taken = new HashSet<>();
  private final Set<Turn> waiting = new HashSet<>();

  private record Turn(ClusterKey cluster, Set<HelmWork.Place> places) {}

  public HelmTurns(int most) {
    this.most = most;
  }

  /**
   * @param work gets a callback to run before it waits for Pods, which throws if too many calls
   *     wait
   */
  public <T> T run(ClusterKey cluster, Set<HelmWork.Place> places, Function<Runnable, T> work) {
    Turn turn = new Turn(cluster, places);
    take(turn);
    try {
      return work.apply(() -> allowWait(turn));
    } finally {
      synchronized (this) {
        taken.remove(turn);
        waiting.remove(turn);
      }
    }
  }

  private synchronized void take(Turn turn) {
    if (isFull(taken, most, turn)
        || taken.stream()
            .anyMatch(other ->
                other.cluster().equals(turn.cluster())
                    && !Collections.disjoint(other.places(), turn.places()))) {
      throw busy();
    }
    taken.add(turn);
  }

  private synchronized void allowWait(Turn turn) {
    if (!waiting.contains(turn) && isFull(waiting, Math.max(1, most - 1), turn)) {
      throw busy();
    }
    waiting.add(turn);
  }

  private static boolean isFull(Set<Turn> turns, int limit, Turn next) {
    long ofNamespace =
        turns.stream()
            .filter(other -> other.cluster().namespace().equals(next.cluster().namespace()))
            .count();
    return turns.size() >= limit || ofNamespace >= Math.max(1, limit - 1);
  }

  private static OperationFailure busy() {
    return OperationFailure.throttled(
        AddonReason.HelmReleasePending.name(),
        "Waiting for a free Helm process (capi.addons.helm-at-once)",
        PAUSE);
  }
}
