package io.clusterapi.machine.planning.set;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ClusterObserved;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.ControlPlaneObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.Obstacles;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.loop.plan.RefreshGate;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.machine.planning.machine.Adoption;
import io.clusterapi.machine.planning.machine.InPlaceChanges;
import io.clusterapi.machine.planning.machine.MachineController;
import io.clusterapi.machine.planning.machine.MachineTraits;
import io.clusterapi.machine.planning.machine.Machines;
import io.clusterapi.machine.planning.machine.SetMachines;
import io.clusterapi.machine.planning.machine.ZoneSpread;
import io.clusterapi.machine.planning.state.ClusterSummary;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.machine.planning.state.TemplateHold;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.core.MachineSetStatus;
import io.clusterapi.planning.Note;
import java.util.List;
import java.util.Optional;

/**
 * Keeps a number of equal Machines. It creates missing Machines in batches and deletes surplus
 * Machines. Their names derive from the set's UID and a number that only grows, so a crash between
 * deciding and storing cannot create a Machine twice.
 */
public final class MachineSetController implements Controller<MachineSet> {

  @Override
  public Class<MachineSet> type() {
    return MachineSet.class;
  }

  /** Each plan finds the Machines that are still to be updated or deleted. */
  @Override
  public boolean maySplitPlans() {
    return true;
  }

  @Override
  public boolean isAffectedBy(MachineSet set, Object change) {
    if (change instanceof Machine machine) {
      return Objects.isControlledBy(machine, set)
          || (MachineController.isControlPlane(machine)
              ? mayWaitForControlPlane(set)
              : Adoption.canAdopt(set, set.getSpec().selector, machine));
    }
    if (change instanceof MachineDeployment owner) {
      // Its strategy and its pause decide whether an outdated Machine is repaired.
      return Objects.isControlledBy(set, owner)
          && set.getStatus() != null
          && Conditions.isTrue(set.getStatus().conditions, "Remediating");
    }
    return change instanceof ClusterDesired
        || change instanceof ClusterObserved
        || ClusterSummary.isRetracted(change)
        || ((change instanceof ControlPlaneDesired || change instanceof ControlPlaneObserved)
            && mayWaitForControlPlane(set));
  }

  /** Whether {@link PreflightChecks} may hold back a Machine of the set. */
  private static boolean mayWaitForControlPlane(MachineSet set) {
    return set.getStatus() == null
        || set.getStatus().replicas == null
        || set.getStatus().replicas < desired(set)
        || Conditions.isTrue(set.getStatus().conditions, "Remediating");
  }

  @Override
  public ResourcePlan<MachineSet> plan(MachineSet set, ClusterSnapshot snapshot) {
    PlanningScope<MachineSet, SetMemory> scope =
        new PlanningScope<>(set, snapshot, SetMemory.class, SetMemory.NOTHING);
    Optional<ClusterSummary> cluster = ClusterSummary.of(snapshot);
    if (set.getStatus() == null) {
      set.setStatus(new MachineSetStatus());
    }
    if (!Objects.isDeleting(set)) {
      Objects.addFinalizer(set, Labels.MACHINESET_FINALIZER);
      Objects.setLabel(set, Labels.CLUSTER, set.getSpec().clusterName);
    }
    TemplateHold.plan(set, snapshot);
    if (cluster.isPresent() && Obstacles.of(set, snapshot).stopAll()) {
      SetConditions.setPaused(set, scope.now());
      return scope.build();
    }
    if (cluster.isPresent() && Objects.controller(set).isEmpty()) {
      Objects.ensureClusterOwner(set, set.getSpec().clusterName, cluster.get().uid());
      if (cluster.get().removesWorkers() && !Objects.isDeleting(set)) {
        scope.effect(
            new Effect.Delete(
                set, new Note(MachineReason.ClusterDeleting, "the Cluster is being deleted")));
      }
    }
    Machines machines = claimMachines(scope, cluster);
    if (!machines.isEmpty()) {
      propagateInPlace(machines, scope);
    }
    List<String> blocked = List.of();
    if (Objects.isDeleting(set)) {
      deleteAllMachines(machines, scope);
    } else if (cluster.isPresent() && !cluster.get().deleting()) {
      new Remediation(scope).plan(machines);
      blocked = scale(machines, scope);
    }
    SetConditions.updateStatus(set, machines, blocked, scope.now());
    PreflightCondition.update(
        set, blocked.isEmpty() ? List.of() : PreflightChecks.failing(set, snapshot), scope.now());
    return scope.build();
  }

  /** Adopts matching Machines, and returns all Machines of the set. */
  private static Machines claimMachines(
      PlanningScope<MachineSet, SetMemory> scope, Optional<ClusterSummary> cluster) {
    MachineSet set = scope.object();
    boolean adopts = cluster.isPresent() && !cluster.get().deleting();
    Machines all = Machines.of(scope.snapshot());
    List<Machine> adopted =
        all
            .where(machine ->
                adopts
                    && !machine.isControlPlane()
                    && Adoption.canAdopt(set, set.getSpec().selector, machine))
            .list()
            .stream()
            .map(machine -> Adoption.adoptedCopy(machine, set, Machine.class))
            .toList();
    for (Machine machine : adopted) {
      scope.effect(
          new Effect.Update(
              machine,
              Note.of(
                  MachineReason.Adopted,
                  "MachineSet %s is adopting the Machine, which matches the MachineSet's selector and has"
                      + " no controller owner reference",
                  set.getMetadata().getName())));
    }
    return all.controlledBy(set).and(Machines.of(adopted));
  }

  private static void propagateInPlace(
      Machines machines, PlanningScope<MachineSet, SetMemory> scope) {
    MachineSet set = scope.object();
    InPlaceChanges changes =
        InPlaceChanges.of(set, SetMachines.machine(set, 0), scope.memory().handedDown());
    if (!changes.keys().equals(changes.before())) {
      scope.remember(new SetMemory(scope.memory().nextOrdinal(), changes.keys()));
    }
    for (Machine machine : machines.where(each -> !changes.isAppliedTo(each)).list()) {
      Machine next = Mapper.copy(machine, Machine.class);
      changes.applyTo(next);
      scope.effect(
          new Effect.Update(
              next,
              Note.of(
                  MachineReason.TemplateChanged,
                  "updating the Machine in place to match MachineSet %s",
                  set.getMetadata().getName())));
    }
  }

  private static void deleteAllMachines(
      Machines machines, PlanningScope<MachineSet, SetMemory> scope) {
    if (machines.isEmpty()) {
      Objects.removeFinalizer(scope.object(), Labels.MACHINESET_FINALIZER);
    }
    machines
        .staying()
        .list()
        .forEach(machine ->
            deleteMachine(
                machine, MachineReason.OwnerDeleting, "its MachineSet is being deleted", scope));
  }

  /**
   * Creates missing Machines or deletes surplus Machines. A Machine that is being deleted counts
   * until it is gone, as upstream counts it: its host still exists, and a further host would exceed
   * the replicas. Such Machines are also the first of a surplus.
   *
   * @return why missing Machines are not created yet
   */
  private static List<String> scale(Machines machines, PlanningScope<MachineSet, SetMemory> scope) {
    MachineSet set = scope.object();
    int desired = desired(set);
    int difference = desired - machines.count();
    if (difference > 0 && mayCreate(set)) {
      List<String> blocked = PreflightChecks.failing(set, scope.snapshot());
      if (!blocked.isEmpty()) {
        return blocked;
      }
      Optional<ZoneSpread> spread = ZoneSpread.of(set, scope.snapshot());
      if (spread.isEmpty()) {
        return List.of(
            "the Cluster's failure domains are unknown until its infrastructure is provisioned");
      }
      MachineBatch batch = MachineBatch.next(difference, machines, Machines.of(scope.snapshot()));
      createMachines(batch.size(), machines.count(), spread.get(), scope);
      if (batch.limit().filter(MachineBatch.Limit::countsOtherSets).isPresent()) {
        scope.wakeAfter(MachineBatch.RECHECK);
      }
      return batch.limit().map(MachineBatch.Limit::message).stream().toList();
    }
    int surplus = -difference - machines.count(MachineTraits::deleting);
    if (surplus > 0) {
      String order = set.getSpec().deletion == null ? null : set.getSpec().deletion.order;
      for (Machine machine :
          DeletionOrder.sorted(machines.staying().list(), order, scope.now()).subList(0, surplus)) {
        deleteMachine(
            machine,
            MachineReason.ScalingDown,
            "MachineSet %s has %d Machines, but needs %d"
                .formatted(set.getMetadata().getName(), machines.count(), desired),
            scope);
      }
    }
    return List.of();
  }

  /** Release 0.3 wrote the ban with an empty value, and took any value from users. */
  public static boolean mayCreate(MachineSet set) {
    return Objects.annotation(set, Labels.DISABLE_CREATE).orElse("false").equals("false");
  }

  public static int desired(MachineSet set) {
    return set.getSpec().replicas == null ? 1 : set.getSpec().replicas;
  }

  private static void createMachines(
      int count, int existing, ZoneSpread spread, PlanningScope<MachineSet, SetMemory> scope) {
    MachineSet set = scope.object();
    long ordinal = scope.memory().nextOrdinal();
    for (int i = 0; i < count; i++) {
      Machine machine = SetMachines.machine(set, ordinal + i);
      RefreshGate.copyImagePin(scope.snapshot())
          .forEach((key, pin) -> Objects.setAnnotation(machine, key, pin));
      scope.effect(
          new Effect.Create(
              spread.place(machine),
              Note.of(
                  MachineReason.ScalingUp,
                  "MachineSet %s has %d Machines, but needs %d",
                  set.getMetadata().getName(),
                  existing + i,
                  desired(set))));
    }
    scope.remember(new SetMemory(ordinal + count, scope.memory().handedDown()));
  }

  private static void deleteMachine(
      Machine machine,
      MachineReason reason,
      String message,
      PlanningScope<MachineSet, SetMemory> scope) {
    scope.effect(new Effect.Delete(machine, new Note(reason, message)));
  }
}
