package io.clusterapi.controlplane.planning.controlplane;

import io.clusterapi.controlplane.planning.cluster.ConditionText;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.controlplane.planning.machines.EtcdMembers;
import io.clusterapi.controlplane.planning.machines.LostConnection;
import io.clusterapi.controlplane.planning.machines.MachineHealth;
import io.clusterapi.controlplane.planning.machines.ScalingChecks;
import io.clusterapi.controlplane.planning.members.Defragmentation;
import io.clusterapi.controlplane.planning.state.ControlPlaneIndexes;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.EtcdObservation;
import io.clusterapi.controlplane.planning.state.EtcdObservation.Member;
import io.clusterapi.controlplane.planning.state.EtcdQuorum;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.model.conditions.ConditionCause;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.EtcdRestore;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Health of the control plane's components and of etcd, summed up over its Machines. */
final class ControlPlaneHealth {
  private static final String NO_HOST = "The hosts of all control-plane Machines are gone";

  private static final int MAX_NAMES = 3;

  private final ControlPlaneScope scope;
  private final List<ControlPlaneMachine> machines;
  private final EtcdObservation etcd;

  ControlPlaneHealth(ControlPlaneScope scope) {
    this.scope = scope;
    this.machines = scope.machines();
    this.etcd = scope.memory().etcd();
  }

  Condition components() {
    List<String> problems = new ArrayList<>();
    if (machines.stream().noneMatch(machine -> machine.nodeName().isEmpty())) {
      for (NodeObserved node : ControlPlaneIndexes.nodes(scope.snapshot())) {
        String name = node.getMeta().getName();
        if (!isOfMachine(name)) {
          problems.add("Control plane Node " + name + " has no Machine");
        }
      }
    }
    return aggregate(
        "ControlPlaneComponentsHealthy", MachineHealth.pods(scope.stackedEtcd()), problems);
  }

  Condition etcd() {
    String type = "EtcdClusterHealthy";
    if (!scope.stackedEtcd()) {
      return Conditions.of(
          type, true, ControlPlaneReason.Healthy.name(), "etcd is external and not inspected");
    }
    List<String> problems = new ArrayList<>();
    if (etcd != null) {
      if (!etcd.quorate()) {
        problems.add("etcd has no quorum");
      }
      if (etcd.isFull()) {
        problems.add(
            "etcd is full and rejects writes: "
                + Defragmentation.problem(scope)
                    .orElse("its members are being compacted and defragmented"));
      }
      // kubeadm adds the member of a joining Machine before its Node exists.
      boolean joining =
          machines.stream()
              .anyMatch(machine -> machine.nodeName().isEmpty() && !machine.deleting());
      for (Member member : etcd.members()) {
        if (!joining && !isOfMachine(member.name())) {
          problems.add(
              "etcd member "
                  + (member.name().isEmpty() ? member.id() : member.name())
                  + " has no Machine");
        }
      }
    }
    return aggregate(type, List.of(MachineHealth.ETCD_MEMBER), problems);
  }

  private boolean isOfMachine(String nodeName) {
    return !nodeName.isEmpty()
        && machines.stream().anyMatch(machine -> machine.nodeName().equals(nodeName));
  }

  /**
   * Whether no host of the control plane is left. Nodes and etcd cannot tell that: their last state
   * stays when nobody reports any more.
   */
  boolean isLost() {
    if (scope.cluster().deleting()
        || Metadata.isDeleting(scope.object())
        || !scope.adoption().isDone()) {
      return false;
    }
    return ControlPlaneMachine.haveNoHost(machines)
        && (machines.isEmpty()
            ? !scope.connected()
            : machines.stream().anyMatch(ControlPlaneMachine::hostIsGone));
  }

  /** Says that the control plane is lost, and how it comes back. */
  String describeLoss() {
    String restore = Metadata.annotations(scope.object()).get(EtcdRestore.IN_PROGRESS);
    if (restore != null) {
      return "EtcdRestore " + restore + " is replacing the control plane";
    }
    if (scope.stackedEtcd() && scope.connected()) {
      return NO_HOST
          + ", but the API server still answers. If this persists, check whether another"
          + " management plane manages this cluster";
    }
    return scope.stackedEtcd()
        ? ("%s, and the etcd data on those hosts is lost."
                + " For the next step, run clusterctl describe cluster %s -n %s")
            .formatted(NO_HOST, scope.cluster().name(), scope.cluster().namespace())
        : NO_HOST;
  }

  /** The cause of a loss. A restore removes the Machines on purpose. */
  Optional<ConditionCause> findLossCause() {
    return Metadata.annotations(scope.object()).containsKey(EtcdRestore.IN_PROGRESS)
        ? Optional.empty()
        : Optional.of(
            new ConditionCause(
                ConditionCause.Code.ControlPlaneLost,
                scope.stackedEtcd() ? ConditionCause.ETCD : "",
                ""));
  }

  boolean etcdSeen() {
    return etcd != null;
  }

  /**
   * Why etcd does not serve; empty if nothing is known against it. A linearizable read proves the
   * quorum, and Pods prove nothing: a member votes before its Node and its Pod exist. So Pods count
   * only while etcd cannot be observed.
   */
  Optional<String> quorumProblem() {
    if (etcd == null) {
      return Optional.empty();
    }
    if (!etcd.quorate()) {
      return Optional.of("etcd has no quorum");
    }
    boolean unobservable = EtcdMembers.problem(scope).isPresent();
    List<Member> voters = etcd.members().stream().filter(member -> !member.learner()).toList();
    long healthy =
        voters.stream()
            .filter(member -> member.alarms().isEmpty() && !(unobservable && isDown(member)))
            .count();
    int needed = EtcdQuorum.votes(voters.size());
    return healthy >= needed
        ? Optional.empty()
        : Optional.of(
            "%d of %d etcd members are healthy, at least %d healthy member required for etcd quorum"
                .formatted(healthy, etcd.members().size(), needed));
  }

  private boolean isDown(Member member) {
    return machines.stream()
        .filter(machine -> machine.nodeName().equals(member.name()))
        .anyMatch(machine -> machine.unreachable() || machine.etcdPodFailed());
  }

  /** Whether some Machine has all its Pods ready. A deleted Machine serves until its host ends. */
  boolean hasServingMachine() {
    return LostConnection.message(scope).isEmpty()
        && machines.stream()
            .anyMatch(machine -> MachineHealth.podsReady(machine, scope.stackedEtcd()));
  }

  /** Whether the API server answers and a kubelet reports, so that its Pods may be restarting. */
  boolean mayBeRestarting() {
    return scope.connected()
        && machines.stream()
            .anyMatch(machine -> machine.node().isPresent() && !machine.unreachable());
  }

  /**
   * Aggregates conditions of the Machines into a condition of the control plane. The message lists
   * only False and Unknown conditions, and groups Machines that have the same lines.
   *
   * @param problems problems of the control plane as a whole
   */
  private Condition aggregate(String type, List<String> sources, List<String> problems) {
    if (!scope.initialized()) {
      return Conditions.of(
          type,
          Conditions.UNKNOWN,
          ControlPlaneReason.HealthUnknown.name(),
          "Waiting for Cluster control plane to be initialized");
    }
    if (isLost()) {
      return Conditions.of(type, false, ControlPlaneReason.NotHealthy.name(), NO_HOST);
    }
    Optional<String> down = LostConnection.message(scope);
    if (down.isPresent()) {
      return Conditions.of(
          type, Conditions.UNKNOWN, ControlPlaneReason.ConnectionDown.name(), down.get());
    }
    boolean issue = !problems.isEmpty();
    boolean unknown = machines.isEmpty();
    Map<String, List<String>> names = new TreeMap<>();
    for (ControlPlaneMachine machine : machines) {
      List<String> lines = new ArrayList<>();
      for (Condition condition : scope.health(machine)) {
        boolean counts =
            sources.contains(condition.getType())
                && !Conditions.TRUE.equals(condition.getStatus())
                && !(Conditions.UNKNOWN.equals(condition.getStatus()) && machine.awaitsHost());
        if (counts) {
          issue |= Conditions.FALSE.equals(condition.getStatus());
          unknown |= Conditions.UNKNOWN.equals(condition.getStatus());
          lines.add("\n  * " + ScalingChecks.line(condition));
        }
      }
      if (!lines.isEmpty()) {
        names.computeIfAbsent(String.join("", lines), _ -> new ArrayList<>()).add(machine.name());
      }
    }
    List<String> lines = new ArrayList<>();
    names.entrySet().stream()
        .sorted(
            Comparator.comparing(
                (Map.Entry<String, List<String>> entry) -> -entry.getValue().size()))
        .forEach(entry -> lines.add(describeMachines(entry.getValue()) + ":" + entry.getKey()));
    lines.addAll(problems);
    ControlPlaneReason reason =
        issue
            ? ControlPlaneReason.NotHealthy
            : unknown ? ControlPlaneReason.HealthUnknown : ControlPlaneReason.Healthy;
    return Conditions.of(
        type,
        issue ? Conditions.FALSE : unknown ? Conditions.UNKNOWN : Conditions.TRUE,
        reason.name(),
        ConditionText.bullets(lines));
  }

  private static String describeMachines(List<String> names) {
    int shown = Math.min(MAX_NAMES, names.size());
    return (names.size() == 1 ? "Machine " : "Machines ")
        + String.join(", ", names.subList(0, shown))
        + (names.size() > shown ? ", ... (" + (names.size() - shown) + " more)" : "");
  }
}
