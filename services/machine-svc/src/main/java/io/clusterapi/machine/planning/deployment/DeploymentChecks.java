package io.clusterapi.machine.planning.deployment;

import io.clusterapi.loop.plan.CheckGate;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.InPlaceUpdater;
import io.clusterapi.loop.plan.RolloutGate;
import io.clusterapi.machine.planning.machine.MachineTraits;
import io.clusterapi.machine.planning.machine.Machines;
import io.clusterapi.machine.planning.set.MachineSetController;
import io.clusterapi.machine.planning.set.PreflightChecks;
import io.clusterapi.machine.planning.state.Deployments;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.rollout.Checkpoint.Stage;
import io.clusterapi.rollout.RefreshStart;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells the WorkloadChecks where a MachineDeployment stands in its rollout. */
final class DeploymentChecks {
  private DeploymentChecks() {}

  /** A set without replicas has no counts, so that its creation and its deletion are no step. */
  static CheckGate.Position locate(
      MachineDeployment deployment,
      Optional<MachineSet> current,
      List<MachineSet> sets,
      boolean rotates,
      ClusterSnapshot snapshot) {
    List<Object> state = new ArrayList<>();
    boolean leaving = false;
    boolean starting = false;
    int surplus = -Deployments.replicas(deployment);
    for (MachineSet set : sets) {
      Machines machines = Machines.of(snapshot).controlledBy(set);
      int wanted = MachineSetController.desired(set);
      int available = machines.count(MachineTraits::isAvailable);
      if (wanted > 0 || !machines.isEmpty()) {
        state.add(List.of(set.getMetadata().getName(), wanted, machines.count(), available));
      }
      leaving |= machines.count() > wanted || machines.any(one -> one.deleting() || one.updating());
      starting |= set == current.orElse(null) && available < wanted;
      surplus += wanted;
    }
    Stage stage;
    if (leaving) {
      stage = Stage.Replacing;
    } else if (Boolean.TRUE.equals(deployment.getSpec().paused)
        || !canJoin(deployment, sets, rotates, snapshot)) {
      stage = Stage.Blocked;
    } else {
      // Updates in place keep their spare Machine between two steps.
      boolean balanced = surplus == 0 || (surplus > 0 && InPlaceUpdater.exists(snapshot));
      stage = starting || !balanced ? Stage.Replacing : Stage.Ready;
    }
    return new CheckGate.Position(
        stage,
        state,
        since ->
            sets.stream()
                .anyMatch(set ->
                    set != current.orElse(null) && isFrom(since, set, deployment, snapshot)));
  }

  /** A rotation may use the template that runs. */
  private static boolean canJoin(
      MachineDeployment deployment,
      List<MachineSet> sets,
      boolean rotates,
      ClusterSnapshot snapshot) {
    return Stream.concat(
            Stream.of(DeploymentSets.machineSet(deployment, 0, false)),
            sets.stream().filter(_ -> rotates))
        .anyMatch(set -> PreflightChecks.failing(set, snapshot).isEmpty());
  }

  /**
   * A repair in an older set does not make that set a product of a failed edit. It does boot the
   * image of a failed refresh.
   */
  private static boolean isFrom(
      Instant since, MachineSet set, MachineDeployment deployment, ClusterSnapshot snapshot) {
    List<Machine> machines = Machines.of(snapshot).controlledBy(set).staying().list();
    long recent =
        machines.stream()
            .filter(machine ->
                !Instant.parse(machine.getMetadata().getCreationTimestamp()).isBefore(since))
            .count();
    return MachineSetController.desired(set) > 0
        && recent > 0
        && (recent == machines.size() || RefreshStart.of(deployment).isPresent());
  }

  /** Whether a spare Machine of updates in place must outlast the wait for the checks. */
  static boolean keepsSpare(
      MachineDeployment deployment,
      List<MachineSet> sets,
      RolloutGate gate,
      ClusterSnapshot snapshot) {
    return !gate.checks().isCleared()
        && gate.hasPermit()
        && InPlaceUpdater.exists(snapshot)
        && sets.stream().mapToInt(MachineSetController::desired).sum()
            > Deployments.replicas(deployment);
  }
}
