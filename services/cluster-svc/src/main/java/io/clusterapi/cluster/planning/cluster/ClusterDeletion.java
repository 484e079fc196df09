package io.clusterapi.cluster.planning.cluster;

import io.clusterapi.cluster.planning.state.ClusterReason;
import io.clusterapi.cluster.planning.state.ClusterSummary;
import io.clusterapi.cluster.planning.state.Clusters;
import io.clusterapi.cluster.planning.topology.ClusterMemory;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.planning.Note;
import java.time.Duration;
import java.time.Instant;

/**
 * Deletes a Cluster in stages: workers, control plane, infrastructure. The stage is stored as the
 * reason of the Deleting condition, and published with the Cluster. Each service deletes its
 * objects when their stage comes. The next stage begins when they are gone.
 */
public final class ClusterDeletion {

  /** How long to wait for the first record of a referenced object, which may be on its way. */
  private static final Duration FIRST_RECORD_TIMEOUT = Duration.ofSeconds(10);

  private ClusterDeletion() {}

  static ClusterMemory plan(
      Cluster cluster,
      ClusterSummary summary,
      ClusterMemory known,
      ResourcePlan.Builder<Cluster> plan) {
    DeletionStage stage = Clusters.stage(cluster);
    // A start in the future means that the clock was set back. The wait must not last until that
    // time.
    long now = summary.now().toEpochMilli();
    ClusterMemory memory = known.stageSince() > now ? known.withStageSince(now) : known;
    return switch (stage) {
      case NONE -> advanceTo(cluster, DeletionStage.WORKERS, summary, memory, plan);
      case WORKERS ->
          workersGone(summary)
              ? advanceTo(cluster, DeletionStage.CONTROL_PLANE, summary, memory, plan)
              : stayIn(cluster, stage, summary, memory);
      case CONTROL_PLANE ->
          controlPlaneGone(cluster, summary, memory, plan)
              ? advanceTo(cluster, DeletionStage.INFRASTRUCTURE, summary, memory, plan)
              : stayIn(cluster, stage, summary, memory);
      case INFRASTRUCTURE, DONE -> {
        if (!infrastructureGone(cluster, summary, memory, plan)) {
          yield stayIn(cluster, stage, summary, memory);
        }
        ClusterController.setFinalizer(cluster, false);
        yield enter(cluster, DeletionStage.DONE, summary, memory, plan);
      }
    };
  }

  /**
   * Enters a stage and plans it at once. If it has nothing to delete, no event would come to end
   * it.
   */
  private static ClusterMemory advanceTo(
      Cluster cluster,
      DeletionStage stage,
      ClusterSummary summary,
      ClusterMemory memory,
      ResourcePlan.Builder<Cluster> plan) {
    return plan(cluster, summary, enter(cluster, stage, summary, memory, plan), plan);
  }

  /** Whether machine-svc has seen the Cluster's deletion and reports no workers. */
  private static boolean workersGone(ClusterSummary summary) {
    return summary
        .workers()
        .filter(workers -> workers.getSeenStage() != DeletionStage.NONE)
        .map(workers -> workers.getRemainingWorkerCount() == 0)
        .orElse(false);
  }

  private static boolean controlPlaneGone(
      Cluster cluster,
      ClusterSummary summary,
      ClusterMemory memory,
      ResourcePlan.Builder<Cluster> plan) {
    boolean machinesGone =
        summary.workers().map(workers -> workers.getRemainingControlPlane().isEmpty()).orElse(true);
    if (summary.controlPlaneExists() || !machinesGone) {
      return false;
    }
    return cluster.getSpec().controlPlaneRef == null
        || memory.controlPlaneSeen()
        || firstRecordTimedOut(summary, memory, plan);
  }

  private static boolean infrastructureGone(
      Cluster cluster,
      ClusterSummary summary,
      ClusterMemory memory,
      ResourcePlan.Builder<Cluster> plan) {
    if (summary.infrastructureExists()) {
      return false;
    }
    return cluster.getSpec().infrastructureRef == null
        || memory.infrastructureSeen()
        || firstRecordTimedOut(summary, memory, plan);
  }

  private static boolean firstRecordTimedOut(
      ClusterSummary summary, ClusterMemory memory, ResourcePlan.Builder<Cluster> plan) {
    Instant deadline = Instant.ofEpochMilli(memory.stageSince()).plus(FIRST_RECORD_TIMEOUT);
    if (summary.now().isBefore(deadline)) {
      plan.wakeAt(deadline);
      return false;
    }
    return true;
  }

  private static ClusterMemory enter(
      Cluster cluster,
      DeletionStage stage,
      ClusterSummary summary,
      ClusterMemory memory,
      ResourcePlan.Builder<Cluster> plan) {
    ClusterReason reason = reason(stage);
    plan.because(new Note(reason, "deletion continues with: " + stageName(stage)));
    ClusterConditions.setDeleting(cluster, summary.now(), reason, message(cluster, stage, summary));
    return memory.withStageSince(summary.now().toEpochMilli());
  }

  private static ClusterMemory stayIn(
      Cluster cluster, DeletionStage stage, ClusterSummary summary, ClusterMemory memory) {
    ClusterConditions.setDeleting(
        cluster, summary.now(), reason(stage), message(cluster, stage, summary));
    return memory;
  }

  private static ClusterReason reason(DeletionStage stage) {
    return switch (stage) {
      case NONE, WORKERS -> ClusterReason.WaitingForWorkersDeletion;
      case CONTROL_PLANE -> ClusterReason.WaitingForControlPlaneDeletion;
      case INFRASTRUCTURE -> ClusterReason.WaitingForInfrastructureDeletion;
      case DONE -> ClusterReason.DeletionCompleted;
    };
  }

  private static String stageName(DeletionStage stage) {
    return switch (stage) {
      case NONE, WORKERS -> "workers";
      case CONTROL_PLANE -> "control plane";
      case INFRASTRUCTURE -> "infrastructure";
      case DONE -> "done";
    };
  }

  private static String message(Cluster cluster, DeletionStage stage, ClusterSummary summary) {
    return switch (stage) {
      case NONE -> "";
      case WORKERS ->
          summary
              .workers()
              .filter(workers -> workers.getSeenStage() != DeletionStage.NONE)
              .map(ClusterDeletion::describeRemaining)
              .orElse("* waiting for machine-svc to observe the deletion of the Cluster");
      case CONTROL_PLANE ->
          cluster.getSpec().controlPlaneRef == null
              ? "Waiting for control plane Machines to be deleted"
              : "Waiting for " + cluster.getSpec().controlPlaneRef.kind + " to be deleted";
      case INFRASTRUCTURE ->
          cluster.getSpec().infrastructureRef == null
              ? ""
              : "Waiting for " + cluster.getSpec().infrastructureRef.kind + " to be deleted";
      case DONE -> "Deletion completed";
    };
  }

  private static String describeRemaining(WorkersObserved workers) {
    int shown = Math.min(5, workers.getRemainingWorkers().size());
    int more = workers.getRemainingWorkerCount() - shown;
    return "* "
        + String.join(", ", workers.getRemainingWorkers().subList(0, shown))
        + (more > 0 ? ", ... (" + more + " more)" : "");
  }
}
