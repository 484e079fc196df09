package io.clusterapi.cluster.planning.state;

import io.clusterapi.events.DeletionStage;
import io.clusterapi.loop.plan.Obstacles;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterStatus;
import java.util.Map;
import java.util.Optional;

/** Reads whether a Cluster is paused, initialized or being deleted. */
public final class Clusters {

  static final Map<String, DeletionStage> STAGE_BY_REASON =
      Map.of(
          ClusterReason.WaitingForWorkersDeletion.name(), DeletionStage.WORKERS,
          ClusterReason.WaitingForControlPlaneDeletion.name(), DeletionStage.CONTROL_PLANE,
          ClusterReason.WaitingForInfrastructureDeletion.name(), DeletionStage.INFRASTRUCTURE,
          ClusterReason.DeletionCompleted.name(), DeletionStage.DONE);

  public static final String PAUSED = "cluster.x-k8s.io/paused";

  private Clusters() {}

  public static boolean isPaused(Cluster cluster) {
    return Obstacles.isPaused(cluster, Optional.empty());
  }

  public static ClusterStatus.Initialization initialization(Cluster cluster) {
    if (cluster.getStatus().initialization == null) {
      cluster.getStatus().initialization = new ClusterStatus.Initialization();
      cluster.getStatus().initialization.infrastructureProvisioned = false;
      cluster.getStatus().initialization.controlPlaneInitialized = false;
    }
    return cluster.getStatus().initialization;
  }

  /** The stored stage of a Cluster. */
  public static DeletionStage stage(Cluster cluster) {
    if (cluster.getStatus() == null
        || !Conditions.isTrue(cluster.getStatus().conditions, "Deleting")) {
      return DeletionStage.NONE;
    }
    return STAGE_BY_REASON.getOrDefault(
        Conditions.reason(cluster.getStatus().conditions, "Deleting"), DeletionStage.NONE);
  }
}
