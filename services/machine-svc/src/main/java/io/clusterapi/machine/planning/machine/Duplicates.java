package io.clusterapi.machine.planning.machine;

import io.clusterapi.events.InfraMachineObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachinePool;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Several Machines may name one host, after a restore or a copied manifest. One of them holds the
 * host. The deletion of the others must not touch the host or its Node.
 */
public final class Duplicates {
  private Duplicates() {}

  /** Orders the Machines of a pool's instance. The first holds the instance. */
  public static Comparator<Machine> holderFirst(ClusterSnapshot snapshot) {
    return Comparator.<Machine, Boolean>comparing(machine -> !hasItsPool(machine, snapshot))
        .thenComparing(Objects::isDeleting)
        .thenComparing(Duplicates::isFinalized)
        .thenComparing(machine -> machine.getMetadata().getCreationTimestamp())
        .thenComparing(machine -> machine.getMetadata().getName());
  }

  /** The other Machine that holds the host of this one, if there is one. */
  static Optional<Machine> findHolder(MachineScope scope) {
    Machine machine = scope.object();
    Optional<Machine> holder =
        PoolHost.isOfPool(machine)
            ? withSameProviderId(scope)
                .filter(PoolHost::isOfPool)
                .filter(other -> PoolHost.refersTo(other, machine.getSpec().infrastructureRef))
                .min(holderFirst(scope.snapshot()))
            : scope
                .summary()
                .host()
                .map(InfraMachineObserved::getMachine)
                .flatMap(name -> scope.snapshot().named(Machine.class, name))
                .filter(other -> PoolHost.refersTo(other, machine.getSpec().infrastructureRef));
    return holder.filter(other -> !other.getMetadata().getUid().equals(scope.uid()));
  }

  /**
   * Whether the Machine has only borrowed its providerID, and with it the Node of another Machine.
   * A Machine that has had a host owns its Node, even if the next Machine has the same host by now.
   */
  static boolean borrowsNode(MachineScope scope) {
    return !scope.memory().hostSeen()
        && withSameProviderId(scope)
            .anyMatch(other ->
                !other.getMetadata().getUid().equals(scope.uid())
                    && MachineSummary.of(other, scope.snapshot()).hostExists());
  }

  /** Whether another Machine has the providerID of this one. */
  static boolean sharesProviderId(MachineScope scope) {
    return withSameProviderId(scope)
        .anyMatch(other -> !other.getMetadata().getUid().equals(scope.uid()));
  }

  static boolean haveSameProviderId(Machine one, Machine other) {
    String id = one.getSpec().providerID;
    return id != null && id.equals(other.getSpec().providerID);
  }

  private static Stream<Machine> withSameProviderId(MachineScope scope) {
    return MachineIndexes.withSameProviderId(scope.object(), scope.snapshot());
  }

  /** A restored Machine may name an earlier pool of the same name. */
  private static boolean hasItsPool(Machine machine, ClusterSnapshot snapshot) {
    return Objects.controller(machine)
        .flatMap(owner -> snapshot.named(MachinePool.class, owner.getName()))
        .filter(pool -> Objects.isControlledBy(machine, pool))
        .isPresent();
  }

  /** Whether only the finalizers of others keep the Machine. */
  private static boolean isFinalized(Machine machine) {
    List<String> finalizers = machine.getMetadata().getFinalizers();
    return Objects.isDeleting(machine)
        && (finalizers == null || !finalizers.contains(Labels.MACHINE_FINALIZER));
  }
}
