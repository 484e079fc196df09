package io.clusterapi.cluster.chart;

import io.clusterapi.cluster.planning.addon.AddonReason;
import io.clusterapi.cluster.planning.addon.HelmWork;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.plan.ClusterKey;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Bounds the processes of Helm. A namespace leaves one to the others, and a release has at most
 * one.
 */
public final class HelmTurns {
  private static final Duration PAUSE = Duration.ofSeconds(3);
  private final int most;
  private final Set<Turn> taken = new HashSet<>();

  private record Turn(ClusterKey cluster, Set<HelmWork.Place> places) {}

  public HelmTurns(int most) {
    this.most = most;
  }

  public <T> T run(ClusterKey cluster, Set<HelmWork.Place> places, Supplier<T> work) {
    Turn turn = new Turn(cluster, places);
    take(turn);
    try {
      return work.get();
    } finally {
      synchronized (this) {
        taken.remove(turn);
      }
    }
  }

  private synchronized void take(Turn turn) {
    long ofNamespace =
        taken.stream()
            .filter(other -> other.cluster().namespace().equals(turn.cluster().namespace()))
            .count();
    if (taken.size() >= most
        || ofNamespace >= Math.max(1, most - 1)
        || taken.stream()
            .anyMatch(
                other ->
                    other.cluster().equals(turn.cluster())
                        && !Collections.disjoint(other.places(), turn.places()))) {
      throw OperationFailure.throttled(
          AddonReason.HelmReleasePending.name(),
          "Waiting for a free process of Helm (capi.addons.helm-at-once)",
          PAUSE);
    }
    taken.add(turn);
  }
}
