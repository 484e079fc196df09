package io.clusterapi.controlplane.planning.members;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.Requests;
import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.controlplane.planning.machines.EtcdMembers;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.EtcdObservation;
import io.clusterapi.controlplane.planning.state.EtcdObservation.Member;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.model.Mapper;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps a current observation of etcd's members. etcd is observed when a Node or its etcd Pod
 * changes, and when an action needs fresh data. Otherwise an {@link EtcdCheck} asks after a doubt,
 * and at long intervals. While members and Nodes do not match, the observation is repeated with a
 * growing delay: a new member is promoted within a second or two.
 */
public final class EtcdWatch {

  private static final Duration MIN_DELAY = Duration.ofSeconds(1);
  private static final Duration MAX_DELAY = Duration.ofMinutes(1);

  /** The greatest age of an observation that may justify an irreversible action. */
  private static final Duration FRESH = Duration.ofSeconds(10);

  private EtcdWatch() {}

  /**
   * Identifies the purpose and the state of the etcd Pods. An observation is current only while its
   * key matches.
   */
  static String key(List<ControlPlaneMachine> machines, String purpose) {
    List<String> parts = new ArrayList<>();
    parts.add(purpose);
    for (ControlPlaneMachine machine : machines) {
      if (!machine.nodeName().isEmpty()) {
        parts.add(
            machine.nodeName()
                + "="
                + machine
                    .component(ControlPlaneMachine.ETCD)
                    .map(health -> health.getStatus())
                    .orElse(ConditionStatus.UNKNOWN));
      }
    }
    return ChildNames.token(parts.toArray(String[]::new));
  }

  /** Names the pending action that needs an observation; empty if there is none. */
  static String purpose(ControlPlaneScope scope) {
    return MemberRemoval.purpose(scope)
        .or(() -> Remediation.purpose(scope))
        .or(() -> Optional.of(Scaling.purpose(scope)).filter(purpose -> !purpose.isEmpty()))
        .orElseGet(() -> Defragmentation.purpose(scope));
  }

  public static void plan(ControlPlaneScope scope) {
    List<ControlPlaneMachine> machines = scope.machines();
    String purpose = purpose(scope);
    String key = key(machines, purpose);
    for (Operation observe : scope.operations(EtcdMembers.OBSERVE)) {
      OperationState state = observe.state().orElseThrow();
      switch (observe.take(Requests.AFTER_FAILURE)) {
        case SUCCEEDED ->
            scope.remember(
                scope
                    .memory()
                    .withEtcd(parseObservation(state, scope.memory().etcd(), scope.now())));
        case FAILED -> {
          return;
        }
        case UNDER_WAY, NOT_BEGUN -> {
          if (!state.intent().token().equals(key)) {
            observe.forget();
          }
        }
      }
    }
    List<String> nodes = EtcdMembers.nodes(machines);
    boolean reachable = scope.stackedEtcd() && scope.initialized() && scope.connected();
    if (!reachable || nodes.isEmpty()) {
      return;
    }
    EtcdObservation last = scope.memory().etcd();
    // With no action pending, an observation that was made for scaling is current too.
    boolean current =
        last != null
            && (last.key().equals(key)
                || (purpose.isEmpty()
                    && last.key().equals(key(machines, Scaling.purpose(scope.object())))));
    if (current && awaitsNext(last, purpose, scope)) {
      return;
    }
    boolean running =
        scope.operations(EtcdMembers.OBSERVE).stream()
            .filter(Operation::isUnderWay)
            .anyMatch(observe -> observe.state().orElseThrow().intent().token().equals(key));
    if (!running) {
      Operation observe =
          current
              ? scope.operation(EtcdMembers.OBSERVE, key, Long.toString(last.observedAt()))
              : scope.operation(EtcdMembers.OBSERVE, key);
      observe.begin(
          key,
          request(purpose, scope),
          Note.of(ControlPlaneReason.ObservingEtcd, "listing the etcd members"));
    }
  }

  /** Arranges for the next observation. Returns false if that is due now. */
  private static boolean awaitsNext(EtcdObservation last, String purpose, ControlPlaneScope scope) {
    Instant seen = Instant.ofEpochMilli(last.observedAt());
    if (scope.now().isBefore(seen)) {
      // The clock was set back, so the observation's age is unknown.
      return false;
    }
    if (purpose.equals(Defragmentation.purpose(scope)) && isSettled(last, scope.machines())) {
      EtcdCheck check = new EtcdCheck(request(purpose, scope), last, scope.isEtcdInDoubt());
      if (scope
          .snapshot()
          .observation(EtcdCheck.Outdated.class, scope.uid())
          .equals(Optional.of(check.outdated()))) {
        return false;
      }
      scope.effect(new Effect.Observe(scope.uid(), EtcdMembers.OBSERVE, check));
      return true;
    }
    Instant due =
        Remediation.purpose(scope).isPresent()
            ? seen.plus(retryDelay(last))
            : nextObservation(scope.uid(), last, scope.machines());
    if (!scope.now().isBefore(due)) {
      return false;
    }
    scope.wakeAt(due);
    return true;
  }

  private static String request(String purpose, ControlPlaneScope scope) {
    ObjectNode request = scope.request();
    request.set("nodes", Mapper.json().valueToTree(EtcdMembers.nodes(scope.machines())));
    // Asking each member costs a connection to each, so it is done only when the answers matter.
    request.put(
        "each", !purpose.isEmpty() || hasDoubtfulMember(scope.machines(), scope.memory().etcd()));
    if (Remediation.purpose(scope).isPresent()) {
      request.put("expiring", true);
    }
    Defragmentation.unusedPercent(scope)
        .ifPresent(percent -> request.put("unusedPercent", percent));
    return request.toString();
  }

  /** Whether an etcd Pod is not ready, or the member of a Machine gave no answer last time. */
  private static boolean hasDoubtfulMember(
      List<ControlPlaneMachine> machines, EtcdObservation last) {
    return machines.stream()
        .filter(machine -> !machine.nodeName().isEmpty())
        .anyMatch(machine ->
            (!machine.deleting() && !machine.healthy(ControlPlaneMachine.ETCD))
                || (last != null
                    && last.member(machine.nodeName()).filter(Member::isSilent).isPresent()));
  }

  /**
   * The last observation, if its key matches. An observation older than ten minutes does not count;
   * an action that needs one has begun the next.
   */
  static Optional<EtcdObservation> current(ControlPlaneScope scope, String purpose) {
    return Optional.ofNullable(scope.memory().etcd())
        .filter(observation -> observation.key().equals(key(scope.machines(), purpose)))
        .filter(observation ->
            !scope
                .now()
                .isAfter(Instant.ofEpochMilli(observation.observedAt()).plus(EtcdCheck.INTERVAL)));
  }

  /** The last observation, if it was made for this purpose and a moment ago. */
  static Optional<EtcdObservation> fresh(ControlPlaneScope scope, String purpose) {
    return current(scope, purpose)
        .filter(seen -> !scope.now().isAfter(Instant.ofEpochMilli(seen.observedAt()).plus(FRESH)));
  }

  private static Instant nextObservation(
      String uid, EtcdObservation last, List<ControlPlaneMachine> machines) {
    Instant seen = Instant.ofEpochMilli(last.observedAt());
    return isSettled(last, machines) ? EtcdCheck.nextPlace(uid, seen) : seen.plus(retryDelay(last));
  }

  private static boolean isSettled(EtcdObservation last, List<ControlPlaneMachine> machines) {
    Set<String> members = new HashSet<>();
    last.members().forEach(member -> members.add(member.name()));
    return last.quorate()
        && machines.stream().noneMatch(StrayMembers::mayLeaveMember)
        && last.members().stream().noneMatch(Member::learner)
        && last.members().stream().noneMatch(Member::isSilent)
        && members.equals(new HashSet<>(EtcdMembers.nodes(machines)));
  }

  private static Duration retryDelay(EtcdObservation last) {
    Duration half = Duration.ofMillis((last.observedAt() - last.since()) / 2);
    return half.compareTo(MIN_DELAY) < 0
        ? MIN_DELAY
        : half.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : half;
  }

  private static EtcdObservation parseObservation(
      OperationState operation, EtcdObservation before, Instant now) {
    String key = operation.intent().token();
    String answer = operation.result().orElse("{}");
    long at = Math.min(EtcdObservation.readTime(answer).orElse(Long.MAX_VALUE), now.toEpochMilli());
    long since = before != null && before.key().equals(key) ? Math.min(before.since(), at) : at;
    return EtcdObservation.parse(answer, key, since, at);
  }
}
