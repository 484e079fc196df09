package io.clusterapi.controlplane.planning.machines;

import io.clusterapi.controlplane.planning.cluster.ConditionText;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneSpecs;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.EtcdObservation;
import io.clusterapi.controlplane.planning.state.EtcdQuorum;
import io.clusterapi.model.conditions.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the deleted Machines that the cluster cannot spare: the last one, and those without which
 * fewer than a quorum would vote. They go on serving, and {@code Scaling} replaces them first.
 */
public final class HeldMachines {
  /** The order depends on nothing that a hold changes, so two Machines never swap places. */
  private static final Comparator<ControlPlaneMachine> LEAVING_ORDER =
      Comparator.comparing((ControlPlaneMachine machine) -> !machine.deletionAsked())
          .thenComparing(ControlPlaneMachine::deletedAt)
          .thenComparing(ControlPlaneMachine::name);

  private HeldMachines() {}

  /** The names of the Machines whose deletion must wait. */
  public static Set<String> find(ControlPlaneScope scope) {
    List<ControlPlaneMachine> deleted =
        scope.machines().stream()
            .filter(machine -> canBeHeld(machine, scope))
            .sorted(LEAVING_ORDER.reversed())
            .toList();
    if (deleted.isEmpty()
        || !scope.initialized()
        || scope.cluster().deleting()
        || Metadata.isDeleting(scope.object())) {
      return Set.of();
    }
    List<ControlPlaneMachine> staying =
        scope.machines().stream()
            .filter(machine -> !machine.deleting() && votes(machine, scope))
            .toList();
    boolean served = staying.stream().anyMatch(HeldMachines::servesApi);
    Set<String> held = new TreeSet<>();
    for (ControlPlaneMachine machine : deleted) {
      boolean needed =
          staying.size() + held.size() < votesToKeep(machine, scope)
              || (!served && servesApi(machine));
      if (needed && votes(machine, scope)) {
        held.add(machine.name());
        served |= servesApi(machine);
      }
    }
    // Of a dead cluster, any disk may hold the last copy of the data.
    boolean dead =
        (staying.isEmpty() && held.isEmpty())
            || (scope.stackedEtcd() && LostConnection.message(scope).isPresent());
    return dead
        ? deleted.stream().map(ControlPlaneMachine::name).collect(Collectors.toSet())
        : held;
  }

  private static boolean canBeHeld(ControlPlaneMachine machine, ControlPlaneScope scope) {
    return machine.deleting()
        && machine.hasAnnotation(Labels.KCP_HOOK)
        && !EtcdMembers.hasBegun(machine, scope)
        && (!machine.nodeName().isEmpty() || isFirst(machine, scope));
  }

  /** The first Machine has the cluster's data before its Node is known. */
  private static boolean isFirst(ControlPlaneMachine machine, ControlPlaneScope scope) {
    return !machine.deletionAsked() && machine.name().equals(scope.memory().initConfig());
  }

  /**
   * The other members must be able to go on. A user's deletions also leave the quorum of {@code
   * spec.replicas}, so that deleting all Machines never leaves the data on one disk.
   */
  private static int votesToKeep(ControlPlaneMachine machine, ControlPlaneScope scope) {
    if (!scope.stackedEtcd()) {
      return 1;
    }
    int others = EtcdMembers.nodes(scope.machines()).size() - 1;
    return EtcdQuorum.votes(
        machine.deletionAsked()
            ? others
            : Math.max(others, ControlPlaneSpecs.replicas(scope.object())));
  }

  /** With an external etcd, a Machine counts by its API server. */
  private static boolean votes(ControlPlaneMachine machine, ControlPlaneScope scope) {
    if (machine.hasLostNodeTo(scope.machines())) {
      return false;
    }
    if (!scope.stackedEtcd()) {
      return servesApi(machine);
    }
    EtcdObservation etcd = scope.memory().etcd();
    return !machine.unreachable()
        && scope.healthyEtcdNodes().contains(machine.nodeName())
        && (etcd == null
            || etcd.member(machine.nodeName()).filter(member -> !member.learner()).isPresent());
  }

  private static boolean servesApi(ControlPlaneMachine machine) {
    return !machine.unreachable() && machine.healthy(ControlPlaneMachine.API_SERVER);
  }

  /** The condition Deleting of a held Machine: why it stays, and what the user can do. */
  public static Condition condition(ControlPlaneMachine machine, ControlPlaneScope scope) {
    boolean last =
        !scope.stackedEtcd()
            || scope.machines().stream()
                .noneMatch(other -> !other.name().equals(machine.name()) && votes(other, scope));
    String message =
        (last
                ? "Deleting this Machine would destroy the cluster"
                : "etcd's quorum needs this Machine")
            + ", so it stays until its replacement has joined."
            + advice(machine, scope)
            + "\n"
            + ConditionText.bullets(scope.blockers());
    return Conditions.of(
        "Deleting", true, ControlPlaneReason.WaitingForReplacement.name(), message.strip());
  }

  private static String advice(ControlPlaneMachine machine, ControlPlaneScope scope) {
    EtcdObservation etcd = scope.memory().etcd();
    if (!scope.connected() || !votes(machine, scope) || (etcd != null && !etcd.quorate())) {
      return " No Machine can join while the control plane is down. Repair its instances"
          + (scope.stackedEtcd() && !scope.connected()
              ? ", restore a snapshot with an EtcdRestore,"
              : "")
          + " or delete the Cluster. To give up this Machine and its data, remove its annotation "
          + Labels.KCP_HOOK;
    }
    boolean anotherFails =
        scope.machines().stream()
            .filter(other -> !other.deleting() && !other.nodeName().isEmpty())
            .anyMatch(other -> !votes(other, scope) || !scope.serves(other));
    return anotherFails ? " If another Machine stays unhealthy, repair or delete it." : "";
  }
}
