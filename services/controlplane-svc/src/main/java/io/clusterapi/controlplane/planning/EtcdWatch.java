package io.clusterapi.controlplane.planning;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.planning.EtcdObservation.Member;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.model.Mapper;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps an observation of etcd's members: made anew when a Node or its etcd changes or an act needs
 * a fresh one, otherwise every ten minutes, as often as upstream looks at what nothing has happened
 * to (alarms are not announced by anyone). Each control plane has its place within the ten minutes,
 * so that hundreds that were made or found again together are not looked at together. While members
 * and Nodes do not match it is repeated, sooner at first: a member that just joined is promoted
 * within a second or two.
 */
public final class EtcdWatch {
  public static final String OBSERVE = "observe-etcd";

  private static final Duration SETTLED = Duration.ofMinutes(10);
  private static final Duration SOONEST = Duration.ofSeconds(1);
  private static final Duration LATEST = Duration.ofMinutes(1);

  /** How old a look may be for an act that cannot be taken back. */
  private static final Duration MOMENT = Duration.ofSeconds(10);

  private EtcdWatch() {}

  /** What the last observation must have been made for to be believed. */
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

  /** What etcd has to be looked at for now; empty when nothing has to be done. */
  static String purpose(ControlPlaneScope scope) {
    return MemberRemoval.purpose(scope)
        .or(() -> Remediation.purpose(scope))
        .orElseGet(() -> Scaling.purpose(scope));
  }

  static void plan(ControlPlaneScope scope) {
    List<ControlPlaneMachine> machines = scope.machines();
    String purpose = purpose(scope);
    String key = key(machines, purpose);
    for (Operation look : scope.operations(OBSERVE)) {
      OperationState state = look.state().orElseThrow();
      switch (look.take(Requests.AFTER_FAILURE)) {
        case SUCCEEDED ->
            scope.remember(
                scope.memory().withEtcd(observation(state, scope.memory().etcd(), scope.now())));
        case FAILED -> {
          return;
        }
        case UNDER_WAY, NOT_BEGUN -> {
          if (!state.intent().token().equals(key)) {
            look.forget();
          }
        }
      }
    }
    List<String> nodes = nodes(machines);
    boolean reachable = scope.stackedEtcd() && scope.initialized() && scope.connected();
    if (!reachable || nodes.isEmpty()) {
      return;
    }
    EtcdObservation last = scope.memory().etcd();
    // A look for the sake of scaling is as good as any when there is nothing to do.
    boolean current =
        last != null
            && (last.key().equals(key)
                || (purpose.isEmpty()
                    && last.key().equals(key(machines, Scaling.purpose(scope.object())))));
    if (current) {
      Instant seen = Instant.ofEpochMilli(last.observedAt());
      Instant due =
          Remediation.purpose(scope).isPresent()
              ? Instant.ofEpochMilli(last.observedAt()).plus(unsettled(last))
              : due(scope.uid(), last, machines);
      // What was seen at a time to come was seen before the clock was set back: it may be as old.
      if (scope.now().isBefore(due) && !scope.now().isBefore(seen)) {
        scope.wakeAt(due);
        return;
      }
    }
    boolean running =
        scope.operations(OBSERVE).stream()
            .filter(Operation::isUnderWay)
            .anyMatch(look -> look.state().orElseThrow().intent().token().equals(key));
    if (!running) {
      ObjectNode request = scope.request();
      request.set("nodes", Mapper.json().valueToTree(nodes));
      // Asking each takes a connection to each, so it is done only where something depends on it.
      request.put("each", !purpose.isEmpty() || hasDoubtfulMember(machines, last));
      Operation look =
          current
              ? scope.operation(OBSERVE, key, Long.toString(last.observedAt()))
              : scope.operation(OBSERVE, key);
      look.begin(
          key,
          request.toString(),
          Note.of(ControlPlaneReason.ObservingEtcd, "listing the members of etcd"));
    }
  }

  /** Whether an etcd Pod is not ready, or the member of a Machine gave no answer last time. */
  private static boolean hasDoubtfulMember(
      List<ControlPlaneMachine> machines, EtcdObservation last) {
    return machines.stream()
        .filter(machine -> !machine.nodeName().isEmpty() && !machine.deleting())
        .anyMatch(
            machine ->
                !machine.healthy(ControlPlaneMachine.ETCD)
                    || (last != null
                        && last.member(machine.nodeName()).filter(Member::isSilent).isPresent()));
  }

  /**
   * The last observation, if it was made for the present state. One that is older than any may get
   * is of before an outage, and the next is on its way.
   */
  static Optional<EtcdObservation> current(ControlPlaneScope scope, String purpose) {
    return Optional.ofNullable(scope.memory().etcd())
        .filter(observation -> observation.key().equals(key(scope.machines(), purpose)))
        .filter(
            observation ->
                !scope.now().isAfter(Instant.ofEpochMilli(observation.observedAt()).plus(SETTLED)));
  }

  /** The last observation, if it was made for this purpose and a moment ago. */
  static Optional<EtcdObservation> justSeen(ControlPlaneScope scope, String purpose) {
    return current(scope, purpose)
        .filter(seen -> !scope.now().isAfter(Instant.ofEpochMilli(seen.observedAt()).plus(MOMENT)));
  }

  /** Why the last try to observe failed. */
  static Optional<String> problem(ControlPlaneScope scope) {
    return scope.operations(OBSERVE).stream().flatMap(look -> look.problem().stream()).findFirst();
  }

  /** The Nodes to ask: healthy members first, and among them those that stay. */
  static List<String> nodes(List<ControlPlaneMachine> machines) {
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
   * Names of the Nodes whose etcd is fine: its Pod is ready, and the member answered if it was
   * asked.
   *
   * @param etcd last observation; null before the first
   */
  static Set<String> healthyNodes(List<ControlPlaneMachine> machines, EtcdObservation etcd) {
    Set<String> names = new HashSet<>();
    machines.stream()
        .filter(machine -> machine.healthy(ControlPlaneMachine.ETCD))
        .map(ControlPlaneMachine::nodeName)
        .filter(
            name ->
                etcd == null || etcd.member(name).map(member -> !member.isSilent()).orElse(true))
        .forEach(names::add);
    return names;
  }

  private static Instant due(String uid, EtcdObservation last, List<ControlPlaneMachine> machines) {
    Instant seen = Instant.ofEpochMilli(last.observedAt());
    return settled(last, machines) ? place(uid, seen) : seen.plus(unsettled(last));
  }

  /** The first instant after that look that is this control plane's. */
  static Instant place(String uid, Instant seen) {
    long every = SETTLED.toMillis();
    long into = Math.floorMod(uid.hashCode() - seen.toEpochMilli(), every);
    return seen.plusMillis(into == 0 ? every : into);
  }

  private static boolean settled(EtcdObservation last, List<ControlPlaneMachine> machines) {
    Set<String> members = new HashSet<>();
    last.members().forEach(member -> members.add(member.name()));
    return last.quorate()
        && machines.stream().noneMatch(StrayMembers::mayLeaveOne)
        && last.members().stream().noneMatch(Member::learner)
        && last.members().stream().noneMatch(Member::isSilent)
        && members.equals(new HashSet<>(nodes(machines)));
  }

  private static Duration unsettled(EtcdObservation last) {
    Duration half = Duration.ofMillis((last.observedAt() - last.since()) / 2);
    return half.compareTo(SOONEST) < 0 ? SOONEST : half.compareTo(LATEST) > 0 ? LATEST : half;
  }

  private static EtcdObservation observation(
      OperationState operation, EtcdObservation before, Instant now) {
    JsonNode result;
    try {
      result = Mapper.json().readTree(operation.result().orElse("{}"));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the result of " + operation.type() + " is no JSON", e);
    }
    List<Member> members = new ArrayList<>();
    for (JsonNode member : result.path("members")) {
      List<String> alarms = new ArrayList<>();
      member.path("alarms").forEach(alarm -> alarms.add(alarm.asText()));
      members.add(
          new Member(
              member.path("id").asText(),
              member.path("name").asText(),
              member.path("learner").asBoolean(),
              alarms,
              member.has("answers") ? member.path("answers").asBoolean() : null));
    }
    String key = operation.intent().token();
    return new EtcdObservation(
        key,
        before != null && before.key().equals(key)
            ? Math.min(before.since(), now.toEpochMilli())
            : now.toEpochMilli(),
        now.toEpochMilli(),
        result.path("quorate").asBoolean(),
        result.path("leader").asText(),
        List.copyOf(members));
  }
}
