package io.clusterapi.controlplane.planning.members;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.controlplane.planning.machines.EtcdMembers;
import io.clusterapi.controlplane.planning.machines.ScalingChecks;
import io.clusterapi.controlplane.planning.snapshot.EtcdSnapshots;
import io.clusterapi.controlplane.planning.snapshot.SnapshotSchedules;
import io.clusterapi.controlplane.planning.state.ControlPlaneMemory.Pass;
import io.clusterapi.controlplane.planning.state.EtcdObservation;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.planning.Note;
import io.clusterapi.planning.Obstacle;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Defragments etcd's members one at a time, the leader last. A schedule asks for that while the
 * control plane rests. The alarm NOSPACE needs it at once, whatever the health: etcd takes no
 * writes, and no Machine can be replaced, until the alarm is cleared.
 */
public final class Defragmentation {
  public static final String DEFRAGMENT = "defragment-etcd-member";

  /** With fewer members, the cluster would stand still while one is defragmented. */
  public static final int MIN_MEMBERS = 3;

  private static final Duration SCHEDULED_PAUSE = Duration.ofHours(1);
  private static final Duration ALARM_PAUSE = Duration.ofMinutes(5);
  private static final long DEFAULT_QUOTA = 2L << 30;

  private Defragmentation() {}

  /** The lowest {@code defragment.unusedPercent} of the cluster's schedules. */
  static Optional<Integer> unusedPercent(ControlPlaneScope scope) {
    return SnapshotSchedules.selecting(scope.snapshot()).stream()
        .map(schedule -> schedule.getSpec().defragment)
        .filter(Objects::nonNull)
        .map(defragment -> defragment.unusedPercent)
        .min(Comparator.naturalOrder());
  }

  /** The purpose of the observations at rest; empty if no schedule asks for defragmentation. */
  static String purpose(ControlPlaneScope scope) {
    return unusedPercent(scope).map(percent -> "defragment from " + percent).orElse("");
  }

  /** Returns true while a member is being defragmented. No member may join or leave meanwhile. */
  public static boolean plan(ControlPlaneScope scope) {
    Optional<Operation> running = scope.operations(DEFRAGMENT).stream().findFirst();
    if (running.isPresent()) {
      takeOutcome(running.get(), scope);
      return true;
    }
    EtcdObservation etcd = scope.memory().etcd();
    if (etcd == null || etcd.isExpired() || !etcd.quorate() || !scope.connected()) {
      return false;
    }
    boolean alarm = etcd.isFull();
    List<String> wanted = alarm ? EtcdMembers.nodes(scope.machines()) : etcd.fragmented();
    Pass last = scope.memory().defragmentation();
    if (wanted.isEmpty()
        && last != null
        && (!last.remaining().isEmpty() || !last.problem().isEmpty())) {
      remember(new Pass(last.forAlarm(), List.of(), last.endedAt(), ""), scope);
    }
    if (wanted.isEmpty() || (!alarm && !isCalm(etcd, scope))) {
      return false;
    }
    if (last != null
        && last.forAlarm() == alarm
        && !last.remaining().isEmpty()
        && wanted.containsAll(last.remaining())) {
      begin(last, scope);
      return true;
    }
    if (last != null && pauses(last, alarm, scope)) {
      return false;
    }
    List<String> order =
        wanted.stream().sorted(Comparator.comparing(etcd.leader()::equals)).toList();
    begin(new Pass(alarm, order, 0, ""), scope);
    return true;
  }

  /** Stops further tries while the control plane is paused. */
  public static void cancel(PlanningScope<?, ?> scope) {
    scope.operations(DEFRAGMENT).stream().filter(Operation::isUnderWay).forEach(Operation::forget);
  }

  /** A member that sends a snapshot would stay blocked until that has ended. */
  private static boolean isCalm(EtcdObservation etcd, ControlPlaneScope scope) {
    return etcd.members().size() >= MIN_MEMBERS
        && etcd.key().equals(EtcdWatch.key(scope.machines(), purpose(scope)))
        && EtcdWatch.purpose(scope).equals(purpose(scope))
        && scope.replacementGate().findHold().filter(Obstacle.NoSnapshot::equals).isEmpty()
        && Remediation.marked(scope).isEmpty()
        && ScalingChecks.blockers(Optional.empty(), Optional.of(etcd), scope).isEmpty()
        && scope.snapshot().all(EtcdSnapshot.class).stream()
            .filter(taken -> !EtcdSnapshots.hasEnded(taken))
            .allMatch(taken -> scope.snapshot().operations(Metadata.uid(taken)).isEmpty());
  }

  // An end in the future means that the clock was set back.
  private static boolean pauses(Pass last, boolean alarm, ControlPlaneScope scope) {
    Instant ended = Instant.ofEpochMilli(last.endedAt());
    Instant due = ended.plus(alarm ? ALARM_PAUSE : SCHEDULED_PAUSE);
    if (alarm != last.forAlarm() || scope.now().isBefore(ended) || !scope.now().isBefore(due)) {
      return false;
    }
    scope.wakeAt(due);
    return true;
  }

  private static void begin(Pass pass, ControlPlaneScope scope) {
    String member = pass.remaining().getFirst();
    ObjectNode request = scope.request();
    request.set("nodes", Mapper.json().valueToTree(EtcdMembers.nodes(scope.machines())));
    request.put("member", member).put("forAlarm", pass.forAlarm());
    if (pass.forAlarm() && pass.remaining().size() == 1) {
      request.put("quota", quota(scope));
    }
    remember(pass, scope);
    scope
        .operation(DEFRAGMENT, member)
        .begin(
            request.toString(),
            Note.of(
                ControlPlaneReason.DefragmentingEtcd,
                "defragmenting etcd member %s: %s",
                member,
                pass.forAlarm()
                    ? "etcd reports alarm NOSPACE"
                    : "much of the member's database file is unused space"));
  }

  /** One failed try ends the pass, since further tries would hold back the repair of a member. */
  private static void takeOutcome(Operation operation, ControlPlaneScope scope) {
    boolean succeeded = operation.progress() == Operation.Progress.SUCCEEDED;
    if (operation.isUnderWay() && operation.problem().isEmpty() && !yieldsToRepair(scope)) {
      return;
    }
    operation.forget();
    // The next step needs a plan without this operation.
    scope.wakeAt(scope.now());
    Pass pass = scope.memory().defragmentation();
    EtcdObservation etcd = scope.memory().etcd();
    if (pass == null || etcd == null) {
      return;
    }
    List<String> rest =
        pass.remaining().stream().filter(node -> !node.equals(operation.key())).toList();
    if (succeeded && !rest.isEmpty()) {
      remember(new Pass(pass.forAlarm(), rest, 0, ""), scope);
      return;
    }
    String problem = succeeded ? "" : operation.problem().orElse("");
    remember(new Pass(pass.forAlarm(), List.of(), scope.now().toEpochMilli(), problem), scope);
    scope.remember(scope.memory().withEtcd(etcd.expired()));
  }

  /** A scheduled turn may queue behind those of a whole fleet. */
  private static boolean yieldsToRepair(ControlPlaneScope scope) {
    Pass pass = scope.memory().defragmentation();
    return pass != null && !pass.forAlarm() && !Remediation.marked(scope).isEmpty();
  }

  private static void remember(Pass pass, ControlPlaneScope scope) {
    scope.remember(scope.memory().withDefragmentation(pass));
  }

  /** Why etcd stays fragmented or full. */
  public static Optional<String> problem(ControlPlaneScope scope) {
    EtcdObservation etcd = scope.memory().etcd();
    if (etcd != null
        && !etcd.isFull()
        && !etcd.fragmented().isEmpty()
        && etcd.members().size() < MIN_MEMBERS) {
      return Optional.of(
          "etcd needs defragmentation, but has fewer than 3 members and would be unavailable during it."
              + " Raise spec.replicas to 3");
    }
    return Optional.ofNullable(scope.memory().defragmentation())
        .map(Pass::problem)
        .filter(problem -> !problem.isEmpty());
  }

  private static long quota(ControlPlaneScope scope) {
    return Optional.ofNullable(scope.object().getSpec().kubeadmConfigSpec)
        .map(spec -> spec.clusterConfiguration)
        .map(cluster -> cluster.etcd)
        .map(etcd -> etcd.local)
        .map(local -> local.extraArgs)
        .orElse(List.of())
        .stream()
        .filter(arg -> "quota-backend-bytes".equals(arg.name))
        .map(arg -> String.valueOf(arg.value))
        .filter(value -> value.matches("[1-9][0-9]{0,17}"))
        .map(Long::valueOf)
        .findFirst()
        .orElse(DEFAULT_QUOTA);
  }
}
