package io.clusterapi.controlplane.planning.members;

import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.KnownCluster;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.controlplane.planning.machines.MachineRequests;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.loop.plan.DeletionProtection;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.usage.UsageMarks;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Deletes a whole control plane after the workers are gone. All Machines are deleted at once, and
 * their etcd members are not removed.
 */
public final class ControlPlaneRemoval {
  private static final int MAX_NAMES = 10;

  private ControlPlaneRemoval() {}

  /** Plans the deletion and returns its progress as the Deleting condition. */
  public static Condition plan(ControlPlaneScope scope) {
    scope.operations().forEach(Operation::forget);
    Optional<WorkersObserved> workers =
        KnownCluster.observed(WorkersObserved.class, scope.snapshot());
    Optional<String> hold = DeletionProtection.findHold(scope.object(), scope.snapshot());
    if (hold.isPresent()) {
      return deleting(ControlPlaneReason.ClusterProtected, hold.get());
    }
    Optional<String> waiting = waitsForWorkers(scope.cluster(), scope.machines(), workers);
    if (waiting.isPresent()) {
      return deleting(ControlPlaneReason.WaitingForWorkersDeletion, waiting.get());
    }
    Metadata.setAnnotation(scope.object(), UsageMarks.USED_BY, null);
    List<String> remaining = new ArrayList<>();
    Note because =
        new Note(ControlPlaneReason.ClusterDeleting, "the control plane is being deleted");
    for (ControlPlaneMachine machine : scope.machines()) {
      if (machine.pending()) {
        if (!willNeverExist(machine, workers)) {
          remaining.add(machine.name());
        }
        continue;
      }
      remaining.add(machine.name());
      MachineRequests.removeHook(machine, because, scope);
      MachineRequests.delete(machine, because, scope);
    }
    if (!remaining.isEmpty()) {
      return deleting(ControlPlaneReason.WaitingForMachineDeletion, message(remaining));
    }
    scope.because(new Note(ControlPlaneReason.DeletionCompleted, "it has no Machines left"));
    Metadata.setFinalizer(scope.object(), Labels.KCP_FINALIZER, false);
    return deleting(ControlPlaneReason.DeletionCompleted, "Deletion completed");
  }

  /**
   * Draining workers needs the control plane. While the Cluster is being deleted, their count is
   * valid only if machine-svc has seen that deletion.
   */
  private static Optional<String> waitsForWorkers(
      KnownCluster cluster, List<ControlPlaneMachine> machines, Optional<WorkersObserved> workers) {
    if (machines.isEmpty()) {
      return Optional.empty();
    }
    boolean known =
        workers
            .map(seen -> !cluster.deleting() || seen.getSeenStage() != DeletionStage.NONE)
            .orElse(false);
    if (!known) {
      return Optional.of("waiting for machine-svc to report the Cluster's workers");
    }
    if (workers.get().getRemainingWorkerCount() == 0) {
      return Optional.empty();
    }
    return Optional.of(
        "KubeadmControlPlane deletion blocked because following objects still exist:\n* "
            + String.join(
                "\n* ",
                shorten(
                    workers.get().getRemainingWorkers(), workers.get().getRemainingWorkerCount())));
  }

  /**
   * machine-svc creates no Machine once it has seen the Cluster's deletion. So a requested Machine
   * that is not in its list by then will never exist.
   */
  private static boolean willNeverExist(
      ControlPlaneMachine machine, Optional<WorkersObserved> workers) {
    return workers
        .map(seen ->
            seen.getSeenStage() != DeletionStage.NONE
                && !seen.getRemainingControlPlane().contains("Machine/" + machine.name()))
        .orElse(false);
  }

  private static String message(List<String> remaining) {
    return "Deleting "
        + remaining.size()
        + (remaining.size() == 1 ? " Machine" : " Machines")
        + "\n* Machines: "
        + String.join(", ", shorten(remaining));
  }

  public static List<String> shorten(List<String> all) {
    return shorten(all, all.size());
  }

  /** The summary of the workers names only the first of them. */
  private static List<String> shorten(List<String> first, int total) {
    List<String> shown = new ArrayList<>(first.subList(0, Math.min(MAX_NAMES, first.size())));
    if (total > shown.size()) {
      shown.add("... (" + (total - shown.size()) + " more)");
    }
    return shown;
  }

  private static Condition deleting(ControlPlaneReason reason, String message) {
    return Conditions.of("Deleting", true, reason.name(), message);
  }
}
