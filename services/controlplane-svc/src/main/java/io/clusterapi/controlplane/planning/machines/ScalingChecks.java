package io.clusterapi.controlplane.planning.machines;

import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.EtcdObservation;
import io.clusterapi.loop.plan.TopologyVersions;
import io.clusterapi.model.conditions.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The checks before a control plane grows or shrinks: it changes one Machine at a time, and only
 * while it is healthy.
 */
public final class ScalingChecks {
  private static final String NO_MEMBERS = "waiting for the list of etcd members";

  private ScalingChecks() {}

  /**
   * The reasons why the change must wait, as lines for the user; empty if it may begin.
   *
   * @param victim the Machine to delete, which need not be healthy
   * @param etcd the current members; empty if unknown or if etcd is external
   */
  public static List<String> blockers(
      Optional<ControlPlaneMachine> victim,
      Optional<EtcdObservation> etcd,
      ControlPlaneScope scope) {
    List<String> blockers = commonBlockers(scope);
    String exempt = victim.map(ControlPlaneMachine::name).orElse("");
    for (ControlPlaneMachine machine : scope.machines()) {
      // A held Machine need not be healthy, but without its Node no other can join.
      boolean excused =
          machine.nodeName().isEmpty() ? scope.isLeaving(machine) : machine.deleting();
      if (excused || machine.name().equals(exempt)) {
        continue;
      }
      if (machine.nodeName().isEmpty()) {
        blockers.add(
            "Machine "
                + machine.name()
                + " does not have a corresponding Node yet (Machine.status.nodeRef not set)");
        continue;
      }
      for (Condition condition : scope.health(machine)) {
        if (!Conditions.TRUE.equals(condition.getStatus())
            && !condition.getType().equals(MachineHealth.LABELS_AND_TAINTS)) {
          blockers.add("Machine " + machine.name() + " is not healthy: " + line(condition));
        }
      }
    }
    if (scope.stackedEtcd() && etcd.isEmpty() && blockers.isEmpty()) {
      blockers.add(NO_MEMBERS);
    }
    return blockers;
  }

  /**
   * The reasons why the replacement of an unhealthy Machine must wait. Other Machines may be
   * unhealthy too; they could never be replaced if all had to be healthy first. etcd's quorum is
   * checked separately for every join.
   */
  public static List<String> blockersOfReplacement(
      Optional<EtcdObservation> etcd, ControlPlaneScope scope) {
    List<String> blockers = commonBlockers(scope);
    if (scope.machines().stream().noneMatch(scope::serves)) {
      blockers.add("no Machine has healthy control plane components for a new Machine to join");
    }
    if (scope.stackedEtcd() && etcd.isEmpty() && blockers.isEmpty()) {
      blockers.add(NO_MEMBERS);
    }
    return blockers;
  }

  private static List<String> commonBlockers(ControlPlaneScope scope) {
    List<String> blockers = new ArrayList<>();
    if (scope.machines().stream().anyMatch(scope::isLeaving)) {
      blockers.add("waiting for a control plane Machine to complete deletion");
    }
    if (!scope.connected()) {
      blockers.add("the workload cluster cannot be reached");
    }
    findPendingVersion(scope)
        .ifPresent(version ->
            blockers.add(
                "waiting for the upgrade to "
                    + version
                    + ", the version in the Cluster's spec.topology"));
    return blockers;
  }

  /** The version of the Cluster's topology, while the upgrade to it has not begun. */
  public static Optional<String> findPendingVersion(ControlPlaneScope scope) {
    return TopologyVersions.findPending(scope.snapshot(), scope.object().getSpec().version);
  }

  /** Type and message of a condition; its reason where it has no message. */
  public static String line(Condition condition) {
    return condition.getType()
        + ": "
        + (condition.getMessage().isEmpty() ? condition.getReason() : condition.getMessage());
  }
}
