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
 * Keeps a current observation of etcd's members. etcd is observed when a Node or its etcd Pod
 * changes, and when an action needs fresh data. Otherwise it is observed every ten minutes, as
 * upstream does, because no event announces an alarm. Each control plane has its own place within
 * that interval, so that hundreds are not observed at once. While members and Nodes do not match,
 * the observation is repeated with a growing delay: a new member is promoted within a second or
 * two.
 */
public final class EtcdWatch {
  public static final String OBSERVE = "observe-etcd";

  private static final Duration SETTLED_INTERVAL = Duration.ofMinutes(10);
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
        .orElseGet(() -> Scaling.purpose(scope));
  }

  static void plan(ControlPlaneScope scope) {
    List<ControlPlaneMachine> machines = scope.machines();
    String purpose = purpose(scope);
    String key = key(machines, purpose);
    for (Operation observe : scope.operations(OBSERVE)) {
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
    List<String> nodes = nodes(machines);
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
    if (current) {
      Instant seen = Instant.ofEpochMilli(last.observedAt());
      Instant due =
          Remediation.purpose(scope).isPresent()
              ? Instant.ofEpochMilli(last.observedAt()).plus(retryDelay(last))
              : nextObservation(scope.uid(), last, machines);
      // An observation from the future means that the clock was set back, so its age is unknown.
      if (scope.now().isBefore(due) && !scope.now().isBefore(seen)) {
        scope.wakeAt(due);
        return;
      }
    }
    boolean running =
        scope.operations(OBSERVE).stream()
            .filter(Operation::isUnderWay)
            .anyMatch(observe -> observe.state().orElseThrow().intent().token().equals(key));
    if (!running) {
      ObjectNode request = scope.request();
      request.set("nodes", Mapper.json().valueToTree(nodes));
      // Asking each member costs a connection to each, so it is done only when the answers matter.
      request.put("each", !purpose.isEmpty() || hasDoubtfulMember(machines, last));
      Operation observe =
          current
              ? scope.operation(OBSERVE, key, Long.toString(last.observedAt()))
              : scope.operation(OBSERVE, key);
      observe.begin(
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
   * The last observation, if its key matches. An observation older than ten minutes dates from
   * before an outage and does not count; the next is already under way.
   */
  static Optional<EtcdObservation> current(ControlPlaneScope scope, String purpose) {
    return Optional.ofNullable(scope.memory().etcd())
        .filter(observation -> observation.key().equals(key(scope.machines(), purpose)))
        .filter(
            observation ->
                !scope
                    .now()
                    .isAfter(
                        Instant.ofEpochMilli(observation.observedAt()).plus(SETTLED_INTERVAL)));
  }

  /** The last observation, if it was made for this purpose and a moment ago. */
  static Optional<EtcdObservation> fresh(ControlPlaneScope scope, String purpose) {
    return current(scope, purpose)
        .filter(seen -> !scope.now().isAfter(Instant.ofEpochMilli(seen.observedAt()).plus(FRESH)));
  }

  /** Why the last try to observe failed. */
  static Optional<String> problem(ControlPlaneScope scope) {
    return scope.operations(OBSERVE).stream()
        .flatMap(observe -> observe.problem().stream())
        .findFirst();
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
        .filter(
            name ->
                etcd == null || etcd.member(name).map(member -> !member.isSilent()).orElse(true))
        .forEach(names::add);
    return names;
  }

  private static Instant nextObservation(
      String uid, EtcdObservation last, List<ControlPlaneMachine> machines) {
    Instant seen = Instant.ofEpochMilli(last.observedAt());
    return isSettled(last, machines) ? nextPlace(uid, seen) : seen.plus(retryDelay(last));
  }

  /** The first instant after the observation that is this control plane's place in the interval. */
  static Instant nextPlace(String uid, Instant seen) {
    long every = SETTLED_INTERVAL.toMillis();
    long into = Math.floorMod(uid.hashCode() - seen.toEpochMilli(), every);
    return seen.plusMillis(into == 0 ? every : into);
  }

  private static boolean isSettled(EtcdObservation last, List<ControlPlaneMachine> machines) {
    Set<String> members = new HashSet<>();
    last.members().forEach(member -> members.add(member.name()));
    return last.quorate()
        && machines.stream().noneMatch(StrayMembers::mayLeaveMember)
        && last.members().stream().noneMatch(Member::learner)
        && last.members().stream().noneMatch(Member::isSilent)
        && members.equals(new HashSet<>(nodes(machines)));
  }

  private static Duration retryDelay(EtcdObservation last) {
    Duration half = Duration.ofMillis((last.observedAt() - last.since()) / 2);
    return half.compareTo(MIN_DELAY) < 0
        ? MIN_DELAY
        : half.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : half;
  }

  private static EtcdObservation parseObservation(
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
