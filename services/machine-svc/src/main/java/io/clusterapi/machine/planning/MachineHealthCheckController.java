package io.clusterapi.machine.planning;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineHealthCheck;
import io.clusterapi.model.core.MachineHealthCheckStatus;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Looks at the Machines of one MachineHealthCheck and marks the sick ones. Who owns them replaces
 * them. While the link to an initialized cluster is down nothing is known of its Nodes, and nobody
 * is judged; before a Machine is marked, {@link SecondLook} asks the cluster itself.
 */
public final class MachineHealthCheckController implements Controller<MachineHealthCheck> {
  private static final String SUCCEEDED = "HealthCheckSucceeded";
  private static final String OWNER_REMEDIATED = "OwnerRemediated";

  @Override
  public Class<MachineHealthCheck> type() {
    return MachineHealthCheck.class;
  }

  @Override
  public boolean isAffectedBy(MachineHealthCheck check, Object change) {
    if (change instanceof Machine machine) {
      return selects(check, machine) || isTarget(check, machine);
    }
    return change instanceof NodeObserved
        || change instanceof ClusterDesired
        || change instanceof ClusterObserved
        || change instanceof WorkloadObserved
        || change instanceof Gone;
  }

  private static boolean isTarget(MachineHealthCheck check, Machine machine) {
    return check.getStatus() != null
        && check.getStatus().targets != null
        && check.getStatus().targets.contains(machine.getMetadata().getName());
  }

  @Override
  public ResourcePlan<MachineHealthCheck> plan(MachineHealthCheck check, ClusterSnapshot snapshot) {
    PlanningScope<MachineHealthCheck, HealthCheckMemory> scope =
        new PlanningScope<>(check, snapshot, HealthCheckMemory.class, HealthCheckMemory.NOTHING);
    Optional<ClusterSummary> cluster = ClusterSummary.of(snapshot);
    if (cluster.isEmpty() || Objects.isDeleting(check)) {
      return scope.build();
    }
    if (cluster.get().removesWorkers()) {
      scope.effect(
          new Effect.Delete(
              check, new Note(MachineReason.ClusterDeleting, "the Cluster is being deleted")));
      return scope.build();
    }
    if (check.getStatus() == null) {
      check.setStatus(new MachineHealthCheckStatus());
    }
    Objects.label(check, Labels.CLUSTER, check.getSpec().clusterName);
    Objects.ownedByCluster(check, check.getSpec().clusterName, cluster.get().uid());
    boolean paused = cluster.get().pauses(check);
    set(
        check,
        snapshot.now(),
        Conditions.of(
            "Paused",
            paused,
            (paused ? MachineReason.Paused : MachineReason.NotPaused).name(),
            ""));
    if (paused || cluster.get().deleting() || isBlind(cluster.get(), snapshot)) {
      return scope.build();
    }
    if (scope.memory().initializedAt() == 0 && cluster.get().controlPlaneInitialized()) {
      scope.remember(new HealthCheckMemory(snapshot.now().toEpochMilli()));
    }
    judge(cluster.get(), scope);
    check.getStatus().observedGeneration = check.getMetadata().getGeneration();
    return scope.build();
  }

  /** Nodes are seen through the link to the cluster only. */
  private static boolean isBlind(ClusterSummary cluster, ClusterSnapshot snapshot) {
    return cluster.controlPlaneInitialized()
        && !snapshot.view(WorkloadObserved.class).map(WorkloadObserved::getConnected).orElse(false);
  }

  private static void judge(
      ClusterSummary cluster, PlanningScope<MachineHealthCheck, HealthCheckMemory> scope) {
    MachineHealthCheck check = scope.object();
    ClusterSnapshot snapshot = scope.snapshot();
    Instant initializedAt = Instant.ofEpochMilli(scope.memory().initializedAt());
    List<Machine> targets =
        snapshot.all(Machine.class).stream()
            .filter(machine -> selects(check, machine))
            .filter(machine -> !Objects.annotations(machine).containsKey(Labels.PAUSED))
            .filter(machine -> !Objects.annotations(machine).containsKey(Labels.SKIP_REMEDIATION))
            .toList();
    List<Machine> healthy = new ArrayList<>();
    List<Sick> sick = new ArrayList<>();
    for (Machine machine : targets) {
      Optional<NodeObserved> node = MachineSummary.node(machine, snapshot);
      MachineHealth health =
          MachineHealth.of(machine, check.getSpec(), cluster, node, initializedAt, snapshot.now());
      if (health.sick()) {
        sick.add(new Sick(machine, health));
      } else if (health.due() != null) {
        scope.wakeAt(health.due());
      } else if (node.isPresent() && !Objects.isDeleting(machine)) {
        healthy.add(machine);
      }
    }
    RemediationBudget budget =
        RemediationBudget.of(check.getSpec(), targets.size(), targets.size() - healthy.size());
    MachineHealthCheckStatus status = check.getStatus();
    status.expectedMachines = targets.size();
    status.currentHealthy = healthy.size();
    status.remediationsAllowed = budget.left();
    status.targets =
        targets.stream().map(machine -> machine.getMetadata().getName()).sorted().toList();
    set(
        check,
        snapshot.now(),
        Conditions.of(
            "RemediationAllowed",
            budget.allowed(),
            (budget.allowed() ? MachineReason.RemediationAllowed : MachineReason.TooManyUnhealthy)
                .name(),
            budget.objection()));
    if (!budget.allowed() && !sick.isEmpty()) {
      scope.because(new Note(MachineReason.RemediationRestricted, budget.objection()));
    }
    healthy.forEach(machine -> succeeded(machine, scope));
    SecondLook look = new SecondLook(scope);
    ExternalRemediation external = new ExternalRemediation(scope);
    external.withdrawAllBut(
        sick.stream().map(one -> one.machine().getMetadata().getUid()).collect(Collectors.toSet()));
    List<Machine> doubtful = new ArrayList<>();
    for (Sick one : sick) {
      boolean certain =
          isCertain(one, cluster, budget.allowed()) || external.isRequested(one.machine());
      if (!certain) {
        doubtful.add(one.machine());
      }
      if (certain || look.confirms(one.machine(), one.health())) {
        failed(one, budget.allowed(), scope);
      }
    }
    look.forgetAllBut(doubtful);
  }

  /**
   * Whether nothing new follows, a user said so, or the cluster cannot be asked yet. What was
   * marked while too many were sick is looked at once more before it is replaced: when an outage
   * ends, the news of those that recovered come one after the other.
   */
  private static boolean isCertain(Sick sick, ClusterSummary cluster, boolean remediate) {
    List<Condition> conditions = MachineConditions.conditions(sick.machine());
    return (Conditions.isFalse(conditions, SUCCEEDED)
            && (!remediate || Conditions.isFalse(conditions, OWNER_REMEDIATED)))
        || sick.health().reason() == MachineReason.HasRemediateAnnotation
        || !cluster.controlPlaneInitialized();
  }

  private record Sick(Machine machine, MachineHealth health) {}

  private static boolean selects(MachineHealthCheck check, Machine machine) {
    return !LabelSelectors.isEmpty(check.getSpec().selector)
        && LabelSelectors.matches(check.getSpec().selector, Objects.labels(machine));
  }

  private static void succeeded(
      Machine machine, PlanningScope<MachineHealthCheck, HealthCheckMemory> scope) {
    // Most Machines are healthy most of the time, and a copy of each costs more than this look.
    if (Conditions.get(MachineConditions.conditions(machine), SUCCEEDED)
        .filter(known -> known.getStatus().equals(Conditions.TRUE))
        .filter(
            known -> machine.getMetadata().getGeneration().equals(known.getObservedGeneration()))
        .isPresent()) {
      return;
    }
    update(
        machine,
        List.of(Conditions.of(SUCCEEDED, true, MachineReason.HealthCheckSucceeded.name(), "")),
        Note.of(
            MachineReason.HealthCheckSucceeded,
            "MachineHealthCheck %s finds it healthy",
            scope.object().getMetadata().getName()),
        scope);
  }

  private static void failed(
      Sick sick, boolean remediate, PlanningScope<MachineHealthCheck, HealthCheckMemory> scope) {
    MachineHealthCheck check = scope.object();
    Machine machine = sick.machine();
    List<String> messages = new ArrayList<>(sick.health().messages());
    if (!remediate && !Objects.isDeleting(machine) && !Remediation.isWanted(machine)) {
      // The tree of a cluster shows Machines, but no health checks.
      messages.add(RemediationBudget.restriction(check));
    }
    List<Condition> conditions = new ArrayList<>();
    conditions.add(
        Conditions.of(
            SUCCEEDED,
            false,
            sick.health().reason().name(),
            "Health check failed:\n  * " + String.join("\n  * ", messages)));
    if (remediate && !Objects.isDeleting(machine)) {
      if (ExternalRemediation.isWanted(check)) {
        new ExternalRemediation(scope).request(machine).ifPresent(conditions::add);
      } else if (!Conditions.isFalse(MachineConditions.conditions(machine), OWNER_REMEDIATED)) {
        conditions.add(
            Conditions.of(
                OWNER_REMEDIATED,
                false,
                MachineReason.WaitingForRemediation.name(),
                "Waiting for remediation"));
      }
    }
    update(
        machine,
        conditions,
        Note.of(
            MachineReason.MachineMarkedUnhealthy,
            "marked as unhealthy by MachineHealthCheck %s: %s",
            check.getMetadata().getName(),
            String.join("; ", sick.health().messages())),
        scope);
  }

  private static void update(
      Machine machine,
      List<Condition> conditions,
      Note because,
      PlanningScope<MachineHealthCheck, HealthCheckMemory> scope) {
    if (machine.getStatus() == null) {
      return; // its own planner has not seen it yet
    }
    Machine next = Mapper.copy(machine, Machine.class);
    next.getStatus().conditions =
        Conditions.setAll(
            next.getStatus().conditions,
            conditions,
            next.getMetadata().getGeneration(),
            scope.now());
    if (Conditions.isTrue(next.getStatus().conditions, SUCCEEDED)) {
      next.getStatus().conditions =
          Conditions.remove(next.getStatus().conditions, ExternalRemediation.CONDITION);
    }
    scope.effect(new Effect.Update(next, because));
  }

  private static void set(MachineHealthCheck check, Instant now, Condition condition) {
    check.getStatus().conditions =
        Conditions.set(
            check.getStatus().conditions, condition, check.getMetadata().getGeneration(), now);
  }
}
