package io.clusterapi.provider.lifecycle;

import io.clusterapi.events.DeprovisionMachine;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.CommandHandler;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.MachineClaim;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;

/**
 * Deletes an infrastructure machine on request. Does nothing when it is gone or belongs to another
 * Machine.
 */
public final class DeprovisionMachineHandler<M extends HasMetadata>
    implements CommandHandler<DeprovisionMachine> {
  private final Class<M> machineType;

  public DeprovisionMachineHandler(Class<M> machineType) {
    this.machineType = machineType;
  }

  @Override
  public Class<DeprovisionMachine> command() {
    return DeprovisionMachine.class;
  }

  @Override
  public ClusterKey clusterKey(DeprovisionMachine command) {
    return new ClusterKey(command.getNamespace(), command.getCluster());
  }

  @Override
  public String id(DeprovisionMachine command) {
    return command.getId();
  }

  @Override
  public List<Effect> apply(DeprovisionMachine command, ClusterSnapshot snapshot) {
    Optional<M> machine = snapshot.sharedNamed(machineType, command.getName());
    if (machine.isEmpty()
        || Marks.deleting(machine.get())
        || !MachineClaim.holds(machine.get(), command.getMachineUid(), snapshot)) {
      return List.of();
    }
    return List.of(
        new Effect.Delete(
            machine.get(),
            Note.of(
                LifecycleReason.MachineReleased,
                "Machine %s releases its instance: %s",
                command.getName(),
                command.getAct().getMessage())));
  }
}
