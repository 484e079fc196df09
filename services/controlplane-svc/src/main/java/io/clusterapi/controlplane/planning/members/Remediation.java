package io.clusterapi.controlplane.planning.members;

import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.controlplane.planning.machines.EtcdMembers;
import io.clusterapi.controlplane.planning.machines.MachineHealth;
import io.clusterapi.controlplane.planning.machines.MachineRequests;
import io.clusterapi.controlplane.planning.machines.RemediationData;
import io.clusterapi.controlplane.planning.machines.ScalingChecks;
import io.clusterapi.controlplane.planning.machines.UpToDate;
import io.clusterapi.controlplane.planning.state.ControlPlaneMachine;
import io.clusterapi.controlplane.planning.state.EtcdObservation;
import io.clusterapi.controlplane.planning.state.EtcdQuorum;
import io.clusterapi.loop.plan.InPlaceOrder;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.controlplane.KubeadmControlPlaneSpec;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Replaces the Machines that a MachineHealthCheck marked, one at a time. This class deletes the
 * Machine, and {@link Scaling} creates its replacement. Rules and order are upstream's, with the
 * {@link SuccessorCheck} added.
 *
 * <p>An annotation of the control plane says that a replacement is under way. The new Machine
 * inherits it, so that its failure counts as a retry.
 */
public final class Remediation {
  private static final Duration MIN_HEALTHY_PERIOD = Duration.ofHours(1);

  private Remediation() {}

  /** Why a Machine is not replaced now. */
  private record Objection(ControlPlaneReason reason, String message) {
    static Objection deferred(String message) {
      return new Objection(ControlPlaneReason.RemediationDeferred, message);
    }

    static Objection refused(String message) {
      return new Objection(ControlPlaneReason.CannotBeRemediated, message);
    }
  }

  /** The purpose of an etcd observation; empty while no Machine can be replaced. */
  static Optional<String> purpose(ControlPlaneScope scope) {
    return scope.initialized() && scope.stackedEtcd()
        ? next(scope)
            .filter(machine -> objection(machine, scope).isEmpty())
            .map(Remediation::purpose)
        : Optional.empty();
  }

  private static String purpose(ControlPlaneMachine machine) {
    return "remediate " + machine.uid();
  }

  /**
   * Deletes the next marked Machine, unless there is an objection.
   *
   * @return whether remediation is active; then no other step may change the control plane
   */
  public static boolean plan(ControlPlaneScope scope) {
    endIfObsolete(scope);
    for (ControlPlaneMachine machine : marked(scope)) {
      if (machine.deleting()) {
        scope.reportRemediation(machine, ControlPlaneReason.MachineDeleting, "Machine is deleting");
      }
    }
    Optional<ControlPlaneMachine> next = next(scope);
    if (next.isEmpty()) {
      return false;
    }
    ControlPlaneMachine machine = next.get();
    Optional<Objection> objection = objection(machine, scope);
    if (objection.isPresent()) {
      reportObjection(machine, objection.get(), scope);
      return false;
    }
    if (scope.initialized()) {
      Optional<EtcdObservation> etcd =
          scope.stackedEtcd() ? EtcdWatch.fresh(scope, purpose(machine)) : Optional.empty();
      Optional<Objection> unsafe =
          successorObjection(machine, scope).or(() -> safetyObjection(machine, etcd, scope));
      if (unsafe.isPresent()) {
        reportObjection(machine, unsafe.get(), scope);
        return true;
      }
      if (!EtcdLeadership.ensureMovedOff(machine, etcd, true, scope)) {
        reportObjection(
            machine, Objection.deferred("Waiting until another etcd member is the leader"), scope);
        return true;
      }
    }
    replace(machine, scope);
    return true;
  }

  private static void replace(ControlPlaneMachine machine, ControlPlaneScope scope) {
    int retries = recentRemediation(machine, scope).map(last -> last.retryCount() + 1).orElse(0);
    Metadata.setAnnotation(
        scope.object(),
        Labels.REMEDIATION_IN_PROGRESS,
        new RemediationData(machine.name(), scope.now(), retries).annotation());
    scope.reportRemediation(machine, ControlPlaneReason.MachineDeleting, "Machine is deleting");
    MachineRequests.delete(
        machine,
        Note.of(
            ControlPlaneReason.Remediating,
            "the Machine is being replaced because its health check failed: %s",
            Conditions.reason(MachineHealth.conditions(machine), "HealthCheckSucceeded")),
        scope);
  }

  /**
   * Ends a remediation that needs no new Machine any more, or whose new Machine was created
   * elsewhere, as before a move. Otherwise no further remediation could begin.
   */
  private static void endIfObsolete(ControlPlaneScope scope) {
    if (!RemediationData.isInProgress(scope)) {
      return;
    }
    Optional<RemediationData> data = inProgress(scope);
    // A held Machine stays until others are repaired, so they must not wait for it.
    boolean gone =
        scope.machines().stream()
            .filter(machine -> !scope.isHeld(machine))
            .noneMatch(
                machine -> machine.name().equals(data.map(RemediationData::machine).orElse("")));
    boolean replaced =
        data.isEmpty()
            || scope.machines().stream()
                .anyMatch(machine -> UpToDate.requestedAt(machine).isAfter(data.get().time()));
    if (replaced || (gone && (!Scaling.wantsAnother(scope) || anotherBlocksJoining(scope)))) {
      Metadata.setAnnotation(scope.object(), Labels.REMEDIATION_IN_PROGRESS, null);
    }
  }

  /**
   * Whether etcd accepts no new member until another unhealthy Machine is gone, although all
   * healthy Machines have a healthy member. Upstream deadlocks here: the new Machine and the next
   * remediation wait for each other.
   */
  private static boolean anotherBlocksJoining(ControlPlaneScope scope) {
    Set<String> healthy = scope.healthyEtcdNodes();
    List<ControlPlaneMachine> members =
        scope.machines().stream().filter(machine -> !machine.nodeName().isEmpty()).toList();
    // While the health is unknown, as without a link to the cluster, nothing is decided.
    return scope.stackedEtcd()
        && marked(scope).stream().anyMatch(machine -> !machine.deleting())
        && members.stream()
            .allMatch(machine -> isMarked(machine) || healthy.contains(machine.nodeName()))
        && healthy.size() < EtcdQuorum.votes(members.size() + 1);
  }

  /** The replacement that is under way. */
  public static Optional<RemediationData> inProgress(ControlPlaneScope scope) {
    return RemediationData.of(
        Metadata.annotations(scope.object()).get(Labels.REMEDIATION_IN_PROGRESS));
  }

  /** Machines that a health check marked for their owner to replace. */
  public static List<ControlPlaneMachine> marked(ControlPlaneScope scope) {
    return scope.machines().stream().filter(Remediation::isMarked).toList();
  }

  static boolean isMarked(ControlPlaneMachine machine) {
    List<Condition> conditions = MachineHealth.conditions(machine);
    return Conditions.isFalse(conditions, "HealthCheckSucceeded")
        && Conditions.isFalse(conditions, "OwnerRemediated");
  }

  /**
   * The most broken Machine comes first, because the control plane may be able to create only one
   * more.
   */
  private static Optional<ControlPlaneMachine> next(ControlPlaneScope scope) {
    Comparator<ControlPlaneMachine> order =
        Comparator.<ControlPlaneMachine, Boolean>comparing(
                machine -> !machine.hasAnnotation(Labels.REMEDIATE_MACHINE))
            .thenComparing(machine -> !machine.nodeName().isEmpty());
    for (String type :
        List.of(
            MachineHealth.ETCD_MEMBER,
            MachineHealth.ETCD_POD,
            MachineHealth.API_SERVER,
            MachineHealth.CONTROLLER_MANAGER,
            MachineHealth.SCHEDULER,
            MachineHealth.LABELS_AND_TAINTS)) {
      if (MachineHealth.types(scope.stackedEtcd()).contains(type)) {
        order = order.thenComparing(machine -> Conditions.isTrue(scope.health(machine), type));
      }
    }
    return marked(scope).stream()
        .filter(machine -> !machine.deleting())
        .min(
            order
                .thenComparing(ControlPlaneMachine::createdAt)
                .thenComparing(ControlPlaneMachine::name));
  }

  /** The objections that need no observation of etcd. */
  private static Optional<Objection> objection(
      ControlPlaneMachine machine, ControlPlaneScope scope) {
    if (RemediationData.isInProgress(scope)) {
      return Optional.of(
          Objection.deferred(
              "Waiting until the replacement of Machine "
                  + inProgress(scope).map(RemediationData::machine).orElse("")
                  + " has been created"));
    }
    return ScalingChecks.findPendingVersion(scope)
        .map(version ->
            Objection.deferred(
                "Waiting for the control plane to begin its upgrade to "
                    + version
                    + ", the version in the Cluster's spec.topology"))
        .or(() -> retryObjection(machine, scope))
        .or(() -> scope.initialized() ? stabilityObjection(scope) : Optional.empty());
  }

  /**
   * The remediation that created this Machine, if it failed so soon that this is a retry. After a
   * change of the spec, the earlier failures say nothing about the next attempt.
   */
  private static Optional<RemediationData> recentRemediation(
      ControlPlaneMachine machine, ControlPlaneScope scope) {
    Instant failedAt = unhealthySince(machine).filter(scope.now()::isAfter).orElse(scope.now());
    return replacementOf(machine)
        .filter(last -> failedAt.isBefore(last.time().plus(minHealthyPeriod(scope))))
        .filter(_ -> scope.upToDate().test(machine))
        .filter(_ -> InPlaceOrder.find(ControlPlaneMachine.annotations(machine)).isEmpty());
  }

  private static Optional<Instant> unhealthySince(ControlPlaneMachine machine) {
    return machine.observed().stream()
        .flatMap(seen -> seen.getConditions().stream())
        .filter(condition -> condition.getType().equals("HealthCheckSucceeded"))
        .map(condition -> condition.getLastTransitionTime())
        .findFirst();
  }

  /** The remediation that created this Machine, if any. */
  public static Optional<RemediationData> replacementOf(ControlPlaneMachine machine) {
    Map<String, String> annotations =
        machine
            .desired()
            .map(desired -> desired.getMeta().getAnnotations())
            .orElseGet(() -> machine.config().map(Metadata::annotations).orElse(Map.of()));
    return RemediationData.of(annotations.get(Labels.REMEDIATION_FOR));
  }

  private static Optional<Objection> retryObjection(
      ControlPlaneMachine machine, ControlPlaneScope scope) {
    Optional<RemediationData> last = recentRemediation(machine, scope);
    if (last.isEmpty()) {
      return Optional.empty();
    }
    Optional<KubeadmControlPlaneSpec.Remediation> limits = limits(scope);
    Duration pause = Duration.ofSeconds(limits.map(limit -> limit.retryPeriodSeconds).orElse(0));
    Instant due = last.get().time().plus(pause);
    if (scope.now().isBefore(due)) {
      scope.wakeAt(due);
      return Optional.of(
          Objection.deferred(
              ("This Machine is itself the replacement for the unhealthy Machine %s, so the next"
                      + " remediation attempt waits until %s (spec.remediation.retryPeriodSeconds is %d)")
                  .formatted(last.get().machine(), due, pause.toSeconds())));
    }
    Integer maxRetry = limits.map(limit -> limit.maxRetry).orElse(null);
    if (maxRetry != null && last.get().retryCount() >= maxRetry) {
      return Optional.of(
          Objection.refused(
              ("%d remediation retries in a row have failed (spec.remediation.maxRetry is %d); correct"
                      + " the spec, or raise that limit")
                  .formatted(last.get().retryCount(), maxRetry)));
    }
    return Optional.empty();
  }

  private static Duration minHealthyPeriod(ControlPlaneScope scope) {
    return limits(scope)
        .map(limit -> limit.minHealthyPeriodSeconds)
        .map(Duration::ofSeconds)
        .orElse(MIN_HEALTHY_PERIOD);
  }

  private static Optional<KubeadmControlPlaneSpec.Remediation> limits(ControlPlaneScope scope) {
    return Optional.ofNullable(scope.object().getSpec().remediation);
  }

  /** Objects if the Machine is the only one, another Machine is changing, or the link is down. */
  private static Optional<Objection> stabilityObjection(ControlPlaneScope scope) {
    List<ControlPlaneMachine> machines = scope.machines();
    if (machines.size() <= 1) {
      return Optional.of(
          Objection.refused(
              "This is the only control-plane Machine, and deleting it would lose the cluster's data"));
    }
    Optional<ControlPlaneMachine> deleting = machines.stream().filter(scope::isLeaving).findFirst();
    if (deleting.isPresent()) {
      return Optional.of(
          Objection.deferred("Waiting until Machine " + deleting.get().name() + " is deleted"));
    }
    Optional<ControlPlaneMachine> joining =
        machines.stream()
            .filter(machine -> machine.nodeName().isEmpty() && !isMarked(machine))
            .findFirst();
    if (joining.isPresent()) {
      return Optional.of(
          Objection.deferred("Waiting until Machine " + joining.get().name() + " has its Node"));
    }
    return scope.connected()
        ? Optional.empty()
        : Optional.of(Objection.deferred("Waiting until the workload cluster can be reached"));
  }

  private static Optional<Objection> successorObjection(
      ControlPlaneMachine machine, ControlPlaneScope scope) {
    return SuccessorCheck.plan(machine, ControlPlaneReason.Remediating, scope)
        .map(check ->
            Objection.deferred(
                "The Machine is still serving requests, so before deleting it, the control plane is "
                    + check));
  }

  /**
   * @param etcd a fresh observation; empty if etcd is external or was not observed
   */
  private static Optional<Objection> safetyObjection(
      ControlPlaneMachine machine, Optional<EtcdObservation> etcd, ControlPlaneScope scope) {
    boolean served =
        scope.machines().stream()
            .anyMatch(other -> !other.name().equals(machine.name()) && scope.serves(other));
    if (!served) {
      return Optional.of(
          Objection.refused("No other Machine has healthy control plane components"));
    }
    if (!scope.stackedEtcd()) {
      return Optional.empty();
    }
    if (etcd.isEmpty()) {
      return Optional.of(
          Objection.deferred(
              EtcdMembers.problem(scope)
                  .map(problem -> "Waiting for the list of etcd members: " + problem)
                  .orElse("Waiting for the list of etcd members")));
    }
    // A Machine without a Node has no voting member. A member that kubeadm left is removed later.
    return machine.nodeName().isEmpty()
        ? Optional.empty()
        : EtcdQuorum.blocksRemoving(etcd.get(), scope.healthyEtcdNodes(), machine.nodeName())
            .map(Objection::refused);
  }

  private static void reportObjection(
      ControlPlaneMachine machine, Objection objection, ControlPlaneScope scope) {
    scope.reportRemediation(machine, objection.reason(), objection.message());
  }
}
