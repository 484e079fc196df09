package io.clusterapi.machine.planning.machine;

import io.clusterapi.events.InfraMachineObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.conditions.HostLoss;
import io.clusterapi.model.core.Machine;
import java.util.Comparator;
import java.util.Optional;

/**
 * A Machine may outlive its host, and the cloud may give that host to another Machine. Both then
 * have the same providerID, but only one of them has the Node.
 */
public final class ReusedHosts {
  /** How firmly a Machine has its host. */
  private enum Claim {
    NONE,
    RELEASING,
    HELD
  }

  private ReusedHosts() {}

  /**
   * The Machine that has this one's host now. It may be the older one, which has waited for a free
   * host. Age decides only until the provider reports the loss.
   */
  public static Optional<Machine> findSuccessor(Machine machine, ClusterSnapshot snapshot) {
    Comparator<Machine> order =
        Comparator.<Machine, Claim>comparing(each -> claim(each, snapshot))
            .thenComparing(each -> each.getMetadata().getCreationTimestamp());
    return MachineIndexes.withSameProviderId(machine, snapshot)
        .filter(other ->
            !PoolHost.isOfPool(machine)
                && !PoolHost.refersTo(other, machine.getSpec().infrastructureRef))
        .filter(other -> claim(other, snapshot) != Claim.NONE && order.compare(other, machine) > 0)
        .max(order);
  }

  /** Whether the provider reports that the Machine's host is gone. */
  public static boolean hasLostHost(Machine machine, ClusterSnapshot snapshot) {
    return findHost(machine, snapshot).filter(ReusedHosts::isLost).isPresent();
  }

  private static Claim claim(Machine machine, ClusterSnapshot snapshot) {
    return findHost(machine, snapshot)
        .filter(host -> host.getProvisioned() && !isLost(host))
        .filter(host -> host.getProviderId().equals(machine.getSpec().providerID))
        .map(host -> host.getMeta().getDeletedAt() == null ? Claim.HELD : Claim.RELEASING)
        .orElse(Claim.NONE);
  }

  private static boolean isLost(InfraMachineObserved host) {
    return MachineConditions.findReady(host.getConditions())
        .filter(ready -> HostLoss.REASONS.contains(ready.getReason()))
        .isPresent();
  }

  private static Optional<InfraMachineObserved> findHost(
      Machine machine, ClusterSnapshot snapshot) {
    var reference = machine.getSpec().infrastructureRef;
    return snapshot.view(InfraMachineObserved.class, reference.kind, reference.name);
  }
}
