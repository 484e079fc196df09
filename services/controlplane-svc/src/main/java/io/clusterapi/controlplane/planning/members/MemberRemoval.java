package io.clusterapi.controlplane.planning.members;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.Requests;
import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.controlplane.planning.machines.EtcdMembers;
import io.clusterapi.controlplane.planning.machines.MachineRequests;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.ControlPlaneMemory;
import io.clusterapi.controlplane.planning.state.EtcdObservation;
import io.clusterapi.controlplane.planning.state.EtcdQuorum;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.planning.Note;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Removes the etcd member of a Machine that is being deleted, then lets the deletion continue. It
 * removes one member at a time, and only if the others keep a quorum. The operation checks the
 * quorum again right before it acts.
 */
public final class MemberRemoval {

  private MemberRemoval() {}

  /**
   * The next Machine whose member is removed. A running removal comes first, then a failed member,
   * then the oldest deletion. A healthy member may have to stay until the failed member is gone, so
   * the failed member must not wait for it.
   */
  private static Optional<ControlPlaneMachine> next(ControlPlaneScope scope) {
    return scope.machines().stream()
        .filter(machine -> !machine.pending() && scope.isLeaving(machine))
        .filter(machine -> !scope.memory().hookRemoved().contains(machine.uid()))
        .filter(machine -> machine.waitsAtHook() || EtcdMembers.hasBegun(machine, scope))
        .filter(machine -> !machine.heldByOthers())
        .min(
            Comparator.comparing((ControlPlaneMachine machine) ->
                    EtcdMembers.removal(machine, scope).state().isEmpty())
                .thenComparing(machine -> machine.healthy(ControlPlaneMachine.ETCD))
                .thenComparing(ControlPlaneMachine::deletedAt)
                .thenComparing(ControlPlaneMachine::name));
  }

  /** The purpose of an etcd observation, if etcd is stacked and other members remain. */
  static Optional<String> purpose(ControlPlaneScope scope) {
    return next(scope)
        .filter(machine -> needsEtcd(machine, scope))
        .map(machine -> purpose(machine, scope));
  }

  private static boolean needsEtcd(ControlPlaneMachine machine, ControlPlaneScope scope) {
    return scope.stackedEtcd()
        && !machine.hasLostNodeTo(scope.machines())
        && others(machine, scope).stream().anyMatch(other -> !other.nodeName().isEmpty());
  }

  /** Whether a member is being removed. */
  static boolean isUnderWay(ControlPlaneScope scope) {
    return scope.operations(EtcdMembers.REMOVE).stream().anyMatch(Operation::isUnderWay);
  }

  /**
   * Stops further tries: a user who paused the control plane to repair etcd must not lose a member
   * meanwhile. A removal that begins again first reads the current members.
   */
  public static void cancel(PlanningScope<KubeadmControlPlane, ControlPlaneMemory> scope) {
    scope.operations(EtcdMembers.REMOVE).stream()
        .filter(Operation::isUnderWay)
        .forEach(Operation::forget);
  }

  private static List<ControlPlaneMachine> others(
      ControlPlaneMachine machine, ControlPlaneScope scope) {
    return scope.machines().stream().filter(other -> !other.name().equals(machine.name())).toList();
  }

  /**
   * The purpose changes when the host can no longer join, because an earlier observation may have
   * missed its member.
   */
  private static String purpose(ControlPlaneMachine machine, ControlPlaneScope scope) {
    return "remove "
        + machine.uid()
        + (LateJoin.possibleUntil(machine, scope).isPresent() ? " that may join" : "");
  }

  /** Plans the removal of the next member, if there is one. */
  public static void plan(ControlPlaneScope scope) {
    next(scope).ifPresent(machine -> plan(machine, scope));
  }

  private static void plan(ControlPlaneMachine machine, ControlPlaneScope scope) {
    if (!needsEtcd(machine, scope)) {
      EtcdMembers.removal(machine, scope).forget();
      release(machine, "no etcd member has to be removed", scope);
      return;
    }
    Operation removal = EtcdMembers.removal(machine, scope);
    switch (removal.take(Requests.AFTER_FAILURE)) {
      case NOT_BEGUN -> begin(removal, machine, scope);
      case UNDER_WAY -> cancelIfUnsafe(removal, machine, scope);
      case SUCCEEDED -> {
        forgetMember(machine, scope);
        release(machine, "its etcd member is removed", scope);
      }
      case FAILED -> {
        // The removal begins again after a pause.
      }
    }
  }

  /** The next observation takes seconds. Until then the removed member must not count. */
  private static void forgetMember(ControlPlaneMachine machine, ControlPlaneScope scope) {
    EtcdObservation etcd = scope.memory().etcd();
    if (etcd != null) {
      etcd.member(machine.nodeName())
          .ifPresent(member -> scope.remember(scope.memory().withEtcd(etcd.without(member.id()))));
    }
  }

  /**
   * Cancels a removal that has become unsafe. Its tries may go on for long while the cluster is
   * hard to reach.
   */
  private static void cancelIfUnsafe(
      Operation removal, ControlPlaneMachine machine, ControlPlaneScope scope) {
    Optional<String> unsafe =
        Optional.ofNullable(scope.memory().etcd())
            .flatMap(seen -> blocksRemoving(seen, machine, scope));
    if (unsafe.isPresent()) {
      removal.forget();
      // The removal of another member may be possible instead.
      scope.wakeAfter(Duration.ofSeconds(1));
    }
    scope.block(unsafe.orElseGet(() -> removal.describe(removingMessage(machine))));
  }

  private static void begin(
      Operation removal, ControlPlaneMachine machine, ControlPlaneScope scope) {
    Optional<EtcdObservation> etcd = EtcdWatch.current(scope, purpose(machine, scope));
    if (etcd.isEmpty()) {
      scope.block("waiting for the list of etcd members");
      return;
    }
    boolean mayHaveMember =
        StrayMembers.mayLeaveMember(machine)
            ? !StrayMembers.find(etcd.get(), scope.machines(), scope.snapshot()).isEmpty()
            : etcd.get().member(machine.nodeName()).isPresent();
    if (etcd.get().quorate() && !mayHaveMember) {
      releaseUnlessItMayJoin(machine, etcd.get(), scope);
      return;
    }
    Optional<String> unsafe = blocksRemoving(etcd.get(), machine, scope);
    if (unsafe.isPresent()) {
      scope.block(unsafe.get());
      return;
    }
    if (StrayMembers.mayLeaveMember(machine)) {
      scope.block(
          "Machine " + machine.name() + " cannot be deleted until its etcd member is removed");
      return;
    }
    List<ControlPlaneMachine> others = others(machine, scope);
    ObjectNode request = scope.request();
    request.set("nodes", Mapper.json().valueToTree(EtcdMembers.nodes(others)));
    request.put("member", machine.nodeName());
    removal.begin(
        request.toString(),
        Note.of(
            ControlPlaneReason.RemovingEtcdMember,
            "removing etcd member %s, because Machine %s is being deleted",
            machine.nodeName(),
            machine.name()));
    scope.block(removingMessage(machine));
  }

  private static void releaseUnlessItMayJoin(
      ControlPlaneMachine machine, EtcdObservation etcd, ControlPlaneScope scope) {
    Optional<Instant> until = LateJoin.possibleUntil(machine, scope);
    if (until.isEmpty() || EtcdQuorum.survivesFailedJoin(etcd, scope.healthyEtcdNodes())) {
      release(machine, "it has no etcd member", scope);
      return;
    }
    scope.wakeAt(until.get());
    scope.block(
        "Machine "
            + machine.name()
            + " cannot be deleted yet, because its instance might still join etcd and put the quorum at risk");
  }

  private static Optional<String> blocksRemoving(
      EtcdObservation etcd, ControlPlaneMachine machine, ControlPlaneScope scope) {
    return EtcdQuorum.blocksRemoving(etcd, scope.healthyEtcdNodes(), machine.nodeName());
  }

  private static String removingMessage(ControlPlaneMachine machine) {
    return "removing the etcd member of Machine " + machine.name();
  }

  private static void release(ControlPlaneMachine machine, String reason, ControlPlaneScope scope) {
    MachineRequests.removeHook(
        machine,
        Note.of(
            ControlPlaneReason.RemovingHook,
            "the deletion of Machine %s can continue: %s",
            machine.name(),
            reason),
        scope);
  }
}
