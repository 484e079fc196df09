package io.clusterapi.controlplane.planning.machines;

import io.clusterapi.controlplane.planning.cluster.ControlPlaneSpecs;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.loop.plan.CheckGate;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.InPlaceUpdater;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.rollout.Checkpoint.Stage;
import java.time.Instant;
import java.util.List;

/** Stops a control plane between two replacements until the WorkloadChecks have passed. */
public final class ControlPlaneChecks {
  private ControlPlaneChecks() {}

  static CheckGate.Position locate(
      KubeadmControlPlane controlPlane,
      List<ControlPlaneMachine> machines,
      UpToDate declared,
      ClusterSnapshot snapshot) {
    boolean replacing =
        !isBetweenSteps(controlPlane, machines, snapshot)
            || machines.stream()
                .anyMatch(machine ->
                    machine.deleting()
                        || UpToDate.isUpdating(machine)
                        || (declared.test(machine) && !ControlPlaneHold.isAvailable(machine)));
    return new CheckGate.Position(
        replacing ? Stage.Replacing : Stage.Ready,
        machines.stream()
            .map(machine ->
                List.of(
                    machine.name(), declared.test(machine), ControlPlaneHold.isAvailable(machine)))
            .toList(),
        since ->
            machines.stream()
                .anyMatch(machine -> !declared.test(machine) && isFrom(since, machine)));
  }

  /** Updates in place keep one spare Machine from their first step to their last. */
  private static boolean isBetweenSteps(
      KubeadmControlPlane controlPlane,
      List<ControlPlaneMachine> machines,
      ClusterSnapshot snapshot) {
    int surplus = machines.size() - ControlPlaneSpecs.replicas(controlPlane);
    return surplus == 0 || (surplus == 1 && InPlaceUpdater.exists(snapshot));
  }

  /** Whether the next step of a rollout would start a replacement that the checks hold. */
  public static boolean holdsNextStep(ControlPlaneScope scope) {
    return !scope.gate().checks().isCleared()
        && !scope.replacementGate().isRenewing()
        && isBetweenSteps(scope.object(), scope.machines(), scope.snapshot());
  }

  /** Whether a failed change has created the Machine, and the pending change corrects it. */
  public static boolean isSuspect(ControlPlaneMachine machine, ControlPlaneScope scope) {
    return scope
        .gate()
        .checks()
        .findSuspectSince()
        .filter(since -> isFrom(since, machine))
        .isPresent();
  }

  private static boolean isFrom(Instant since, ControlPlaneMachine machine) {
    return !machine.pending() && !machine.createdAt().isBefore(since);
  }
}
