package io.clusterapi.machine.planning.pool;

import io.clusterapi.loop.plan.CheckGate;
import io.clusterapi.machine.planning.machine.MachineTraits;
import io.clusterapi.machine.planning.set.DeletionOrder;
import io.clusterapi.machine.planning.set.PreflightChecks;
import io.clusterapi.model.core.Machine;
import io.clusterapi.rollout.Checkpoint.Stage;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells the WorkloadChecks where a MachinePool stands in its rollout. */
final class PoolChecks {
  private PoolChecks() {}

  /**
   * The state leaves out which Machines are outdated. That changes when the provider takes a
   * cleared edit, before any replacement.
   */
  static CheckGate.Position locate(
      PoolScope scope,
      List<Machine> machines,
      List<Machine> outdated,
      boolean cloudReplacing,
      boolean rotates) {
    Set<String> old = outdated.stream().map(PoolChecks::name).collect(Collectors.toSet());
    Stage stage;
    if (cloudReplacing || scope.counted().any(MachineTraits::deleting)) {
      stage = Stage.Replacing;
    } else if (!canJoin(scope.template().version, scope)
        && !(rotates && canJoin(scope.memory().version(), scope))) {
      stage = Stage.Blocked;
    } else {
      boolean starting =
          machines.stream()
              .anyMatch(
                  machine -> !old.contains(name(machine)) && !DeletionOrder.isAvailable(machine));
      stage = starting || machines.size() != scope.wanted() ? Stage.Replacing : Stage.Ready;
    }
    return new CheckGate.Position(
        stage,
        List.of(
            machines.stream().map(PoolChecks::name).sorted().toList(),
            scope.counted().count(MachineTraits::isAvailable)),
        since ->
            outdated.stream()
                .anyMatch(machine ->
                    !machine.isMarkedForDeletion()
                        && !Instant.parse(machine.getMetadata().getCreationTimestamp())
                            .isBefore(since)));
  }

  private static boolean canJoin(String version, PoolScope scope) {
    return PreflightChecks.failing(PoolMachines.asJoining(version, scope), scope.snapshot())
        .isEmpty();
  }

  private static String name(Machine machine) {
    return machine.getMetadata().getName();
  }
}
