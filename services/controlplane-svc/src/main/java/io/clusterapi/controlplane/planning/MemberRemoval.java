package io.clusterapi.controlplane.planning;

import com.fasterxml.jackson.databind.node.ObjectNode;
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
 * Takes the etcd member of a Machine that is being deleted out of the cluster, then lets the
 * deletion go on. Only of the Machine whose deletion is oldest, and only when the others keep a
 * quorum; the operation checks that again right before it acts.
 */
public final class MemberRemoval {
  public static final String REMOVE = "remove-etcd-member";

  private MemberRemoval() {}

  /**
   * The Machine whose member has to go now, if one waits for it: one whose removal is under way,
   * else one whose etcd fails, else the one whose deletion is oldest. A healthy member may have to
   * stay until the failed one is gone, so the failed one must not wait for it.
   */
  private static Optional<ControlPlaneMachine> next(ControlPlaneScope scope) {
    return scope.machines().stream()
        .filter(machine -> !machine.pending() && machine.deleting())
        .filter(machine -> !scope.memory().hookRemoved().contains(machine.uid()))
        .filter(machine -> machine.waitsAtHook() && !machine.heldByOthers())
        .min(
            Comparator.comparing(
                    (ControlPlaneMachine machine) -> removal(machine, scope).state().isEmpty())
                .thenComparing(machine -> machine.healthy(ControlPlaneMachine.ETCD))
                .thenComparing(ControlPlaneMachine::deletedAt)
                .thenComparing(ControlPlaneMachine::name));
  }

  /** What etcd has to be looked at for, if it runs beside the Machine to go and others go on. */
  static Optional<String> purpose(ControlPlaneScope scope) {
    return next(scope)
        .filter(machine -> needsEtcd(machine, scope))
        .map(machine -> purpose(machine, scope));
  }

  private static boolean needsEtcd(ControlPlaneMachine machine, ControlPlaneScope scope) {
    return scope.stackedEtcd()
        && others(machine, scope).stream().anyMatch(other -> !other.nodeName().isEmpty());
  }

  /** Whether a member is being removed. */
  static boolean isUnderWay(ControlPlaneScope scope) {
    return scope.operations(REMOVE).stream().anyMatch(Operation::isUnderWay);
  }

  /**
   * Begins no further try: somebody who paused the control plane to mend its etcd must not lose a
   * member meanwhile. Begun anew, a removal looks first at what is left to do.
   */
  static void hold(PlanningScope<KubeadmControlPlane, ControlPlaneMemory> scope) {
    scope.operations(REMOVE).stream().filter(Operation::isUnderWay).forEach(Operation::forget);
  }

  private static Operation removal(ControlPlaneMachine machine, ControlPlaneScope scope) {
    return scope.operation(REMOVE, machine.uid());
  }

  private static List<ControlPlaneMachine> others(
      ControlPlaneMachine machine, ControlPlaneScope scope) {
    return scope.machines().stream().filter(other -> !other.name().equals(machine.name())).toList();
  }

  /** Changes when the host cannot join any more: an earlier look may have missed its member. */
  private static String purpose(ControlPlaneMachine machine, ControlPlaneScope scope) {
    return "remove "
        + machine.uid()
        + (LateJoin.possibleUntil(machine, scope).isPresent() ? " that may join" : "");
  }

  /** One member at a time. */
  static void plan(ControlPlaneScope scope) {
    next(scope).ifPresent(machine -> plan(machine, scope));
  }

  private static void plan(ControlPlaneMachine machine, ControlPlaneScope scope) {
    List<ControlPlaneMachine> others = others(machine, scope);
    Optional<ControlPlaneMachine> successor =
        others.stream().filter(other -> !other.deleting()).findFirst();
    if (successor.isPresent()
        && !machine.nodeName().isEmpty()
        && others.stream().allMatch(other -> other.nodeName().isEmpty())) {
      // The other joins by this one's API server and gets the cluster's data from its etcd.
      scope.block(
          "Machine "
              + machine.name()
              + " is the only one with a Node and stays until Machine "
              + successor.get().name()
              + " has joined");
      return;
    }
    if (!needsEtcd(machine, scope)) {
      release(machine, "no etcd member has to be removed", scope);
      return;
    }
    Operation removal = removal(machine, scope);
    switch (removal.take(Requests.AFTER_FAILURE)) {
      case NOT_BEGUN -> begin(removal, machine, scope);
      case UNDER_WAY -> watch(removal, machine, scope);
      case SUCCEEDED -> {
        forgetMember(machine, scope);
        release(machine, "its etcd member is removed", scope);
      }
      case FAILED -> {
        // Begun anew after a pause.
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

  /** Its tries go on while the cluster is hard to reach: what was safe then may not be now. */
  private static void watch(
      Operation removal, ControlPlaneMachine machine, ControlPlaneScope scope) {
    Optional<String> unsafe =
        Optional.ofNullable(scope.memory().etcd())
            .flatMap(seen -> blocksRemoving(seen, machine, scope));
    if (unsafe.isPresent()) {
      removal.forget();
      // Then another's removal may be what helps.
      scope.wakeAfter(Duration.ofSeconds(1));
    }
    scope.block(unsafe.orElseGet(() -> removal.describe(removing(machine))));
  }

  private static void begin(
      Operation removal, ControlPlaneMachine machine, ControlPlaneScope scope) {
    Optional<EtcdObservation> etcd = EtcdWatch.current(scope, purpose(machine, scope));
    if (etcd.isEmpty()) {
      scope.block("waiting for the list of etcd members");
      return;
    }
    boolean mayHaveOne =
        StrayMembers.mayLeaveOne(machine)
            ? !StrayMembers.in(etcd.get(), scope.machines(), scope.snapshot()).isEmpty()
            : etcd.get().member(machine.nodeName()).isPresent();
    if (etcd.get().quorate() && !mayHaveOne) {
      releaseUnlessItMayJoin(machine, etcd.get(), scope);
      return;
    }
    Optional<String> unsafe = blocksRemoving(etcd.get(), machine, scope);
    if (unsafe.isPresent()) {
      scope.block(unsafe.get());
      return;
    }
    if (StrayMembers.mayLeaveOne(machine)) {
      scope.block("Machine " + machine.name() + " stays until its etcd member is removed");
      return;
    }
    List<ControlPlaneMachine> others = others(machine, scope);
    ObjectNode request = scope.request();
    request.set("nodes", Mapper.json().valueToTree(EtcdWatch.nodes(others)));
    request.put("member", machine.nodeName());
    removal.begin(
        request.toString(),
        Note.of(
            ControlPlaneReason.RemovingEtcdMember,
            "etcd member %s goes with Machine %s",
            machine.nodeName(),
            machine.name()));
    scope.block(removing(machine));
  }

  private static void releaseUnlessItMayJoin(
      ControlPlaneMachine machine, EtcdObservation etcd, ControlPlaneScope scope) {
    Optional<Instant> until = LateJoin.possibleUntil(machine, scope);
    if (until.isEmpty() || EtcdQuorum.survivesFailedJoin(etcd, scope.healthyEtcdNodes())) {
      release(machine, "it has no etcd member", scope);
      return;
    }
    scope.wakeAt(until.get());
    scope.block("Machine " + machine.name() + " stays until its host cannot join etcd any more");
  }

  private static Optional<String> blocksRemoving(
      EtcdObservation etcd, ControlPlaneMachine machine, ControlPlaneScope scope) {
    return EtcdQuorum.blocksRemoving(etcd, scope.healthyEtcdNodes(), machine.nodeName());
  }

  private static String removing(ControlPlaneMachine machine) {
    return "removing the etcd member of Machine " + machine.name();
  }

  private static void release(ControlPlaneMachine machine, String why, ControlPlaneScope scope) {
    MachineRequests.removeHook(
        machine,
        Note.of(ControlPlaneReason.RemovingHook, "Machine %s may go on: %s", machine.name(), why),
        scope);
  }
}
