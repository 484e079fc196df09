package io.clusterapi.controlplane.planning.machines;

import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.EtcdObservation;
import io.clusterapi.loop.plan.Operation;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What is known of the members of etcd, for the steps that only read it. */
public final class EtcdMembers {
  public static final String REMOVE = "remove-etcd-member";
  public static final String OBSERVE = "observe-etcd";

  private EtcdMembers() {}

  /** Why the last try to observe failed. */
  public static Optional<String> problem(ControlPlaneScope scope) {
    return scope.operations(OBSERVE).stream()
        .flatMap(observe -> observe.problem().stream())
        .findFirst();
  }

  /** The Nodes to ask: healthy members first, and among them those that stay. */
  public static List<String> nodes(List<ControlPlaneMachine> machines) {
    return machines.stream()
        .filter(machine -> !machine.nodeName().isEmpty())
        .sorted(
            Comparator.comparing(
                    (ControlPlaneMachine machine) -> !machine.healthy(ControlPlaneMachine.ETCD))
                .thenComparing(ControlPlaneMachine::deleting))
        .map(ControlPlaneMachine::nodeName)
        .toList();
  }

  /**
   * Names of the Nodes whose etcd is healthy: its Pod is ready, and the member answered if it was
   * asked.
   *
   * @param etcd last observation; null before the first
   */
  static Set<String> healthyNodes(List<ControlPlaneMachine> machines, EtcdObservation etcd) {
    Set<String> names = new HashSet<>();
    machines.stream()
        .filter(machine -> machine.healthy(ControlPlaneMachine.ETCD))
        .map(ControlPlaneMachine::nodeName)
        .filter(name ->
            etcd == null || etcd.member(name).map(member -> !member.isSilent()).orElse(true))
        .forEach(names::add);
    return names;
  }

  /** Whether the Machine's member is being removed, or its deletion may go on already. */
  public static boolean hasBegun(ControlPlaneMachine machine, ControlPlaneScope scope) {
    return scope.memory().hookRemoved().contains(machine.uid())
        || removal(machine, scope).state().isPresent();
  }

  public static Operation removal(ControlPlaneMachine machine, ControlPlaneScope scope) {
    return scope.operation(REMOVE, machine.uid());
  }
}
