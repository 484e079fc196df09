package io.clusterapi.machine.planning.set;

import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.Obstacles;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.machine.planning.machine.MachineConditions;
import io.clusterapi.machine.planning.machine.MachineTraits;
import io.clusterapi.machine.planning.machine.Machines;
import io.clusterapi.machine.planning.state.Amounts;
import io.clusterapi.machine.planning.state.Deployments;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.machine.planning.state.RolloutReasons;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.planning.Activity;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.IntOrString;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A MachineSet replaces the Machines that a health check marked. It deletes them, and creates new
 * Machines when they are gone. The newest go first: they may have failed to start and run nothing.
 */
public final class Remediation {
  private static final String SUCCEEDED = "HealthCheckSucceeded";
  private static final String OWNER_REMEDIATED = "OwnerRemediated";

  private final PlanningScope<MachineSet, SetMemory> scope;
  private final MachineSet set;

  Remediation(PlanningScope<MachineSet, SetMemory> scope) {
    this.scope = scope;
    this.set = scope.object();
  }

  /** Whether a health check has marked the Machine for replacement by its owner. */
  public static boolean isMarked(Machine machine) {
    List<Condition> conditions = MachineConditions.conditions(machine);
    return Conditions.isFalse(conditions, SUCCEEDED)
        && Conditions.isFalse(conditions, OWNER_REMEDIATED);
  }

  void plan(Machines ofSet) {
    List<Machine> machines = ofSet.where(MachineTraits::hasMark).list();
    machines.stream()
        .filter(Remediation::hasRecovered)
        .forEach(machine -> clearMark(machine, scope));
    List<Machine> marked =
        machines.stream()
            .filter(machine -> isMarked(machine) && !Objects.isDeleting(machine))
            .sorted(
                Comparator.comparing((Machine machine) ->
                        !Objects.annotations(machine).containsKey(Labels.REMEDIATE))
                    .thenComparing(
                        machine -> machine.getMetadata().getCreationTimestamp(),
                        Comparator.reverseOrder())
                    .thenComparing(machine -> machine.getMetadata().getName()))
            .toList();
    if (marked.isEmpty()) {
      TemplateCheck.cancel(scope);
      return;
    }
    Optional<MachineDeployment> deployment =
        Objects.controller(set)
            .flatMap(owner -> scope.snapshot().named(MachineDeployment.class, owner.getName()))
            .filter(owner -> Objects.isControlledBy(set, owner));
    Optional<MachineSet> successor = deployment.map(this::findSuccessor).orElse(Optional.of(set));
    if (successor.isEmpty()) {
      marked.forEach(machine ->
          setOwnerRemediated(
              machine,
              MachineReason.CannotBeRemediated,
              "Machine won't be remediated because it is pending removal due to rollout",
              scope));
      return;
    }
    int room = freeSlots(deployment, ofSet);
    List<Machine> next = marked.subList(0, Math.min(room, marked.size()));
    marked
        .subList(next.size(), marked.size())
        .forEach(machine ->
            setOwnerRemediated(
                machine,
                MachineReason.RemediationDeferred,
                "Waiting because there are already too many remediations in progress"
                    + " (spec.remediation.maxInFlight is "
                    + deployment.orElseThrow().getSpec().remediation.maxInFlight.getValue()
                    + ")",
                scope));
    List<String> blocked =
        next.isEmpty() ? List.of() : findObstacles(successor.get(), next.getFirst());
    for (Machine machine : next) {
      if (blocked.isEmpty()) {
        replace(machine, scope);
      } else {
        defer(machine, blocked, scope);
      }
    }
  }

  /**
   * The set that creates the replacement of a deleted Machine. Empty if a rollout removes the
   * Machine, which one with the strategy OnDelete never does.
   */
  private Optional<MachineSet> findSuccessor(MachineDeployment owner) {
    if (Deployments.isHeld(owner)
        || isUpgradeHeld(owner)
        || RolloutReasons.of(owner, set, scope.now()).isEmpty()) {
      return Optional.of(set);
    }
    if (!Deployments.isOnDelete(owner) || Boolean.TRUE.equals(owner.getSpec().paused)) {
      return Optional.empty();
    }
    List<MachineSet> sets =
        scope.snapshot().all(MachineSet.class).stream()
            .filter(other -> Objects.isControlledBy(other, owner))
            .toList();
    return Deployments.currentSet(owner, sets, scope.now());
  }

  private List<String> findObstacles(MachineSet successor, Machine first) {
    List<String> failing = PreflightChecks.failing(successor, scope.snapshot());
    return !failing.isEmpty()
            || TemplateCheck.passes(
                successor, first.getMetadata().getUid(), MachineReason.Remediating, scope)
        ? failing
        : List.of(TemplateCheck.findProblem(scope).orElse(TemplateCheck.ACT));
  }

  private static int freeSlots(Optional<MachineDeployment> deployment, Machines machines) {
    IntOrString maxInFlight =
        deployment
            .map(owner -> owner.getSpec().remediation)
            .map(remediation -> remediation.maxInFlight)
            .orElse(null);
    if (maxInFlight == null) {
      return Integer.MAX_VALUE;
    }
    long inFlight =
        machines.count(machine ->
            machine.deleting()
                && Conditions.reason(machine.conditions(), OWNER_REMEDIATED)
                    .equals(MachineReason.MachineDeleting.name()));
    int replicas = Deployments.replicas(deployment.orElseThrow());
    return (int) Math.max(0, Amounts.resolve(maxInFlight, replicas, true) - inFlight);
  }

  public static boolean hasRecovered(Machine machine) {
    List<Condition> conditions = MachineConditions.conditions(machine);
    return !Objects.isDeleting(machine)
        && Conditions.isTrue(conditions, SUCCEEDED)
        && Conditions.isFalse(conditions, OWNER_REMEDIATED);
  }

  public static void clearMark(Machine machine, PlanningScope<?, ?> scope) {
    Machine next = Mapper.copy(machine, Machine.class);
    next.getStatus().conditions = Conditions.remove(next.getStatus().conditions, OWNER_REMEDIATED);
    scope.effect(
        new Effect.Update(
            next, new Note(MachineReason.HealthCheckSucceeded, "the Machine is healthy again")));
  }

  /**
   * @param blocked the failed preflight checks
   */
  public static void defer(Machine machine, List<String> blocked, PlanningScope<?, ?> scope) {
    setOwnerRemediated(
        machine, MachineReason.RemediationDeferred, "* " + String.join("\n* ", blocked), scope);
  }

  /**
   * @param scope of the Machine's owner
   */
  public static void replace(Machine machine, PlanningScope<?, ?> scope) {
    setOwnerRemediated(machine, MachineReason.MachineDeleting, "Machine is deleting", scope);
    scope.effect(
        new Effect.Delete(
            machine,
            Note.of(
                MachineReason.Remediating,
                "%s %s replaces the Machine: %s",
                scope.object().getKind(),
                scope.object().getMetadata().getName(),
                Conditions.reason(MachineConditions.conditions(machine), SUCCEEDED))));
  }

  private static void setOwnerRemediated(
      Machine machine, MachineReason reason, String message, PlanningScope<?, ?> scope) {
    List<Condition> conditions =
        Conditions.set(
            machine.getStatus().conditions,
            Conditions.of(OWNER_REMEDIATED, false, reason.name(), message),
            machine.getMetadata().getGeneration(),
            scope.now());
    if (conditions.equals(machine.getStatus().conditions)) {
      return;
    }
    Machine next = Mapper.copy(machine, Machine.class);
    next.getStatus().conditions = conditions;
    scope.effect(new Effect.Update(next, new Note(reason, message)));
  }

  /** No rollout removes a broken Machine while the control plane holds the new version. */
  private boolean isUpgradeHeld(MachineDeployment owner) {
    String declared = owner.getSpec().template.spec.version;
    return declared != null
        && !declared.equals(scope.object().getSpec().template.spec.version)
        && !Obstacles.of(owner, scope.snapshot()).admit(Activity.Upgrade);
  }
}
