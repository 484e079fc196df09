package io.clusterapi.cluster.planning;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.operations.RolloutWait;
import java.util.Optional;

/** The part of a RolloutPolicy in the plan of a Cluster. */
final class PermitStep {
  private PermitStep() {}

  static boolean governs(Cluster cluster, ClusterSnapshot snapshot) {
    return false;
  }

  static Optional<RolloutWait> plan(
      Cluster cluster,
      ClusterSnapshot snapshot,
      RolloutFacts facts,
      ResourcePlan.Builder<Cluster> plan) {
    return Optional.empty();
  }
}
