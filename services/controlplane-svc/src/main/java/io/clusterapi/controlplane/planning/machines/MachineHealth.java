package io.clusterapi.controlplane.planning.machines;

import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.EtcdObservation;
import io.clusterapi.controlplane.planning.state.EtcdObservation.Member;
import io.clusterapi.events.ComponentHealth;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec;
import io.clusterapi.model.conditions.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Taint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Health of one Machine's part of the control plane, as the conditions upstream gives its Machines.
 */
public final class MachineHealth {
  public static final String LABELS_AND_TAINTS = "NodeKubeadmLabelsAndTaintsSet";
  public static final String API_SERVER = "APIServerPodHealthy";
  public static final String CONTROLLER_MANAGER = "ControllerManagerPodHealthy";
  public static final String SCHEDULER = "SchedulerPodHealthy";
  public static final String ETCD_POD = "EtcdPodHealthy";
  public static final String ETCD_MEMBER = "EtcdMemberHealthy";

  private static final Map<String, String> COMPONENTS =
      Map.of(
          API_SERVER,
          ControlPlaneMachine.API_SERVER,
          CONTROLLER_MANAGER,
          "kube-controller-manager",
          SCHEDULER,
          "kube-scheduler",
          ETCD_POD,
          ControlPlaneMachine.ETCD);

  private static final String ROLE = "node-role.kubernetes.io/control-plane";

  private final ControlPlaneScope scope;
  private final ControlPlaneMachine machine;

  private MachineHealth(ControlPlaneMachine machine, ControlPlaneScope scope) {
    this.scope = scope;
    this.machine = machine;
  }

  /** Types of the Pods' conditions; etcd has a Pod only where it runs on the Machines. */
  public static List<String> pods(boolean stackedEtcd) {
    return stackedEtcd
        ? List.of(API_SERVER, CONTROLLER_MANAGER, SCHEDULER, ETCD_POD)
        : List.of(API_SERVER, CONTROLLER_MANAGER, SCHEDULER);
  }

  /** Whether the Node reports all Pods of the control plane as ready. */
  public static boolean podsReady(ControlPlaneMachine machine, boolean stackedEtcd) {
    return !machine.unreachable()
        && pods(stackedEtcd).stream().map(COMPONENTS::get).allMatch(machine::healthy);
  }

  /** All types, in the order of upstream's readiness gates. */
  public static List<String> types(boolean stackedEtcd) {
    return stackedEtcd
        ? List.of(
            LABELS_AND_TAINTS, API_SERVER, CONTROLLER_MANAGER, SCHEDULER, ETCD_POD, ETCD_MEMBER)
        : List.of(LABELS_AND_TAINTS, API_SERVER, CONTROLLER_MANAGER, SCHEDULER);
  }

  static List<Condition> of(ControlPlaneMachine machine, ControlPlaneScope scope) {
    MachineHealth health = new MachineHealth(machine, scope);
    return types(scope.stackedEtcd()).stream().map(health::condition).toList();
  }

  /** The conditions of a Machine as machine-svc published them. */
  public static List<Condition> conditions(ControlPlaneMachine machine) {
    return machine
        .observed()
        .map(seen ->
            seen.getConditions().stream()
                .map(condition ->
                    Conditions.of(
                        condition.getType(),
                        status(condition.getStatus()),
                        condition.getReason(),
                        condition.getMessage()))
                .toList())
        .orElse(List.of());
  }

  private Condition condition(String type) {
    return commonCondition(type)
        .orElseGet(() ->
            switch (type) {
              case LABELS_AND_TAINTS -> labelsAndTaints();
              case ETCD_MEMBER -> member();
              default -> pod(type);
            });
  }

  /**
   * The condition if a cause applies to all types: the Node cannot be inspected, or does not exist.
   */
  private Optional<Condition> commonCondition(String type) {
    if (!scope.initialized()) {
      return Optional.of(uninspected(type, "Waiting for Cluster control plane to be initialized"));
    }
    Optional<String> down = LostConnection.message(scope);
    if (down.isPresent()) {
      return Optional.of(
          Conditions.of(
              type, Conditions.UNKNOWN, ControlPlaneReason.ConnectionDown.name(), down.get()));
    }
    if (scope.isLeaving(machine) && (machine.node().isEmpty() || !type.equals(LABELS_AND_TAINTS))) {
      return Optional.of(
          Conditions.of(type, false, ControlPlaneReason.Deleting.name(), "Machine is deleting"));
    }
    if (machine.nodeName().isEmpty()) {
      return Optional.of(uninspected(type, waitingForNode()));
    }
    if (machine.node().isEmpty() && !type.equals(ETCD_MEMBER)) {
      return Optional.of(uninspected(type, "Node " + machine.nodeName() + " does not exist"));
    }
    return machine.unreachable()
        ? Optional.of(uninspected(type, "Node " + machine.nodeName() + " is unreachable"))
        : Optional.empty();
  }

  private String waitingForNode() {
    String providerId = machine.desired().map(MachineDesired::getProviderId).orElse("");
    if (!providerId.isEmpty()) {
      return "Waiting for a Node with spec.providerID " + providerId + " to exist";
    }
    String kind =
        machine
            .desired()
            .flatMap(desired -> Optional.ofNullable(desired.getInfrastructureRef()))
            .map(reference -> reference.getKind())
            .orElse("the infrastructure machine");
    return "Waiting for " + kind + " to report spec.providerID";
  }

  private Condition pod(String type) {
    Optional<ComponentHealth> health = machine.component(COMPONENTS.get(type));
    return health
        .map(known ->
            Conditions.of(type, status(known.getStatus()), known.getReason(), known.getMessage()))
        .orElseGet(() ->
            uninspected(type, "The Pod's status has not been read from the workload cluster yet"));
  }

  private Condition member() {
    EtcdObservation etcd = scope.memory().etcd();
    if (etcd == null) {
      return uninspected(
          ETCD_MEMBER, EtcdMembers.problem(scope).orElse("Waiting for the list of etcd members"));
    }
    Optional<Member> member = etcd.member(machine.nodeName());
    if (member.isEmpty()) {
      return unhealthyMember("etcd has no member on Node " + machine.nodeName());
    }
    if (member.get().learner()) {
      return unhealthyMember(
          "The etcd member is a learner, and has not been promoted to a voting member yet");
    }
    if (!member.get().alarms().isEmpty()) {
      return unhealthyMember(
          "The etcd member reports alarm " + String.join(", ", member.get().alarms()));
    }
    if (machine.etcdPodFailed()) {
      return unhealthyMember("The Pod of the etcd member has failed");
    }
    if (member.get().isSilent()) {
      // A member is reached through its Pod, and it runs for a while before that Pod is listed.
      return machine.healthy(ControlPlaneMachine.ETCD)
          ? unhealthyMember("The etcd member does not answer")
          : uninspected(ETCD_MEMBER, "The etcd member does not answer, and its Pod is not ready");
    }
    return Conditions.of(ETCD_MEMBER, true, ControlPlaneReason.Healthy.name(), "");
  }

  private static Condition unhealthyMember(String message) {
    return Conditions.of(ETCD_MEMBER, false, ControlPlaneReason.NotHealthy.name(), message);
  }

  private Condition labelsAndTaints() {
    List<String> missing = new ArrayList<>();
    if (!machine.node().orElseThrow().getMeta().getLabels().containsKey(ROLE)) {
      missing.add("label " + ROLE);
    }
    if (wantsTaint() && !machine.hasTaint(ROLE, "NoSchedule")) {
      missing.add("taint " + ROLE + ":NoSchedule");
    }
    return missing.isEmpty()
        ? Conditions.of(LABELS_AND_TAINTS, true, ControlPlaneReason.Set.name(), "")
        : Conditions.of(
            LABELS_AND_TAINTS,
            false,
            ControlPlaneReason.NotSet.name(),
            "Node " + machine.nodeName() + " lacks " + String.join(" and ", missing));
  }

  /** kubeadm sets the taint unless its configuration lists others. */
  private boolean wantsTaint() {
    KubeadmConfigSpec spec = machine.config().map(config -> config.getSpec()).orElse(null);
    if (spec == null) {
      return false;
    }
    List<Taint> taints = null;
    if (spec.joinConfiguration != null && spec.joinConfiguration.nodeRegistration != null) {
      taints = spec.joinConfiguration.nodeRegistration.taints;
    } else if (spec.joinConfiguration == null
        && spec.initConfiguration != null
        && spec.initConfiguration.nodeRegistration != null) {
      taints = spec.initConfiguration.nodeRegistration.taints;
    }
    return taints == null
        || taints.stream()
            .anyMatch(
                taint -> ROLE.equals(taint.getKey()) && "NoSchedule".equals(taint.getEffect()));
  }

  private static Condition uninspected(String type, String message) {
    return Conditions.of(
        type, Conditions.UNKNOWN, ControlPlaneReason.InspectionFailed.name(), message);
  }

  static String status(ConditionStatus status) {
    return switch (status) {
      case TRUE -> Conditions.TRUE;
      case FALSE -> Conditions.FALSE;
      case UNKNOWN -> Conditions.UNKNOWN;
    };
  }
}
