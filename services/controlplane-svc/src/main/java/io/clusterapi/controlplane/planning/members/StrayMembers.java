package io.clusterapi.controlplane.planning.members;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.Requests;
import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.controlplane.planning.machines.EtcdMembers;
import io.clusterapi.controlplane.planning.state.ControlPlaneIndexes;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.EtcdObservation;
import io.clusterapi.controlplane.planning.state.EtcdObservation.Member;
import io.clusterapi.controlplane.planning.state.EtcdQuorum;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.model.Mapper;
import io.clusterapi.planning.Note;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Removes etcd members that have no Machine. kubeadm adds a member before its Node exists, so a
 * Machine that is deleted in between leaves a member, which may never have started. Such a member
 * keeps etcd from admitting another, and counts for the quorum if it votes.
 */
public final class StrayMembers {
  /**
   * Key prefix of the operations that remove strays. Other removals have a Machine's UID as key.
   */
  private static final String MEMBER = "member/";

  /**
   * How long a member must have had no Machine, because its Machine's record may be on its way, as
   * after a restore. There is no wait while a Machine without a Node is being deleted.
   */
  private static final Duration STRAY_AFTER = Duration.ofMinutes(2);

  private StrayMembers() {}

  /**
   * The progress of the removal.
   *
   * @param removing whether a member is being removed; then no other removal may begin
   * @param problem why no member can be added; empty when there is no such member
   */
  public record Step(boolean removing, Optional<String> problem) {}

  public static Step plan(ControlPlaneScope scope) {
    Step step = next(scope);
    step.problem().ifPresent(scope::block);
    return step;
  }

  private static Step next(ControlPlaneScope scope) {
    for (Operation removal : scope.operations(EtcdMembers.REMOVE)) {
      if (!removal.key().startsWith(MEMBER)) {
        continue;
      }
      String member = removal.key().substring(MEMBER.length());
      Optional<String> problem =
          Optional.of(removal.describe("removing an etcd member that has no Machine"));
      switch (removal.take(Requests.AFTER_FAILURE)) {
        case UNDER_WAY -> {
          boolean unsafe = isUnsafe(member, scope);
          if (unsafe) {
            removal.forget();
          }
          return new Step(!unsafe, problem);
        }
        case FAILED -> {
          return new Step(false, problem);
        }
        case SUCCEEDED -> forgetMember(member, scope);
        case NOT_BEGUN -> throw new IllegalStateException(removal.id() + " has not begun");
      }
    }
    Optional<EtcdObservation> etcd =
        EtcdWatch.current(scope, EtcdWatch.purpose(scope))
            .or(() -> EtcdWatch.current(scope, Scaling.purpose(scope.object())));
    List<Member> strays =
        etcd.map(seen -> find(seen, scope.machines(), scope.snapshot())).orElse(List.of());
    Map<String, Long> since = new TreeMap<>();
    for (Member member : strays) {
      long now = etcd.get().observedAt();
      since.put(member.id(), Math.min(now, scope.memory().strays().getOrDefault(member.id(), now)));
    }
    scope.remember(scope.memory().withStrays(since));
    // etcd changes nothing else while there is a learner.
    Optional<Member> stray = strays.stream().min(Comparator.comparing(member -> !member.learner()));
    if (stray.isEmpty()) {
      return new Step(false, Optional.empty());
    }
    boolean certain =
        scope.machines().stream().anyMatch(StrayMembers::mayLeaveMember)
            || etcd.get().observedAt() - since.get(stray.get().id()) >= STRAY_AFTER.toMillis();
    boolean removing =
        certain
            && EtcdQuorum.blocksRemoving(etcd.get(), scope.healthyEtcdNodes(), stray.get())
                .isEmpty()
            && !MemberRemoval.isUnderWay(scope);
    if (removing) {
      remove(stray.get(), scope);
    }
    return new Step(removing, Optional.of("etcd member " + name(stray.get()) + " has no Machine"));
  }

  private static void remove(Member stray, ControlPlaneScope scope) {
    ObjectNode request = scope.request();
    request.set("nodes", Mapper.json().valueToTree(EtcdMembers.nodes(scope.machines())));
    request.put("member", stray.name());
    request.put("memberId", stray.id());
    scope
        .operation(EtcdMembers.REMOVE, MEMBER + stray.id())
        .begin(
            request.toString(),
            Note.of(
                ControlPlaneReason.RemovingEtcdMember,
                "etcd member %s has no Machine",
                name(stray)));
  }

  private static void forgetMember(String memberId, ControlPlaneScope scope) {
    EtcdObservation etcd = scope.memory().etcd();
    if (etcd != null) {
      scope.remember(scope.memory().withEtcd(etcd.without(memberId)));
    }
  }

  /** A member that never started has no name, so its id is used. */
  private static String name(Member member) {
    return member.name().isEmpty() ? member.id() : member.name();
  }

  /** The members that certainly have no Machine. */
  static List<Member> find(
      EtcdObservation etcd, List<ControlPlaneMachine> machines, ClusterSnapshot snapshot) {
    // A member may belong to a joining Machine, which has no Node yet. And if a Machine's own
    // member is not found, members are named differently from Nodes. In both cases the names prove
    // nothing.
    boolean conclusive =
        etcd.quorate()
            && machines.stream()
                .filter(machine -> !machine.deleting())
                .allMatch(machine ->
                    !machine.nodeName().isEmpty() && etcd.member(machine.nodeName()).isPresent());
    if (!conclusive) {
      return List.of();
    }

    boolean memberMayBeLeft = machines.stream().anyMatch(StrayMembers::mayLeaveMember);
    return etcd.members().stream()
        .filter(member -> !ControlPlaneIndexes.hasMachine(member.name(), snapshot))
        // A running member was joined by hand, unless it belongs to a Machine that is being
        // deleted.
        .filter(member -> memberMayBeLeft || !isRunning(member, snapshot))
        .toList();
  }

  /**
   * Whether the Machine is being deleted without a Node. kubeadm may have added its member, or
   * still do so.
   */
  static boolean mayLeaveMember(ControlPlaneMachine machine) {
    return machine.deleting() && machine.nodeName().isEmpty();
  }

  /** Whether a removal has become unsafe since it began. */
  private static boolean isUnsafe(String memberId, ControlPlaneScope scope) {
    EtcdObservation etcd = scope.memory().etcd();
    return etcd != null
        && etcd.members().stream()
            .filter(member -> member.id().equals(memberId))
            .anyMatch(member ->
                EtcdQuorum.blocksRemoving(etcd, scope.healthyEtcdNodes(), member).isPresent());
  }

  private static boolean isRunning(Member member, ClusterSnapshot snapshot) {
    return snapshot
        .view(NodeObserved.class, "Node", member.name())
        .map(node ->
            node.getComponents().stream()
                .anyMatch(health ->
                    health.getComponent().equals(ControlPlaneMachine.ETCD)
                        && health.getStatus() == ConditionStatus.TRUE))
        .orElse(false);
  }
}
