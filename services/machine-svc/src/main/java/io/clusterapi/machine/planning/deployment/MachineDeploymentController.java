package io.clusterapi.machine.planning.deployment;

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
import io.clusterapi.loop.plan.RolloutGate;
import io.clusterapi.machine.planning.machine.Adoption;
import io.clusterapi.machine.planning.machine.MachineController;
import io.clusterapi.machine.planning.machine.Machines;
import io.clusterapi.machine.planning.set.MachineSetController;
import io.clusterapi.machine.planning.set.TemplateCheck;
import io.clusterapi.machine.planning.state.ClusterSummary;
import io.clusterapi.machine.planning.state.Deployments;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.machine.planning.state.RotatedWorkers;
import io.clusterapi.machine.planning.state.TemplateHold;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineDeploymentStatus;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.planning.Activity;
import io.clusterapi.planning.Note;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a MachineSet for the current template and moves the replicas of older sets to it, step by
 * step.
 */
public final class MachineDeploymentController implements Controller<MachineDeployment> {

  @Override
  public Class<MachineDeployment> type() {
    return MachineDeployment.class;
  }

  @Override
  public boolean isAffectedBy(MachineDeployment deployment, Object change) {
    return change instanceof ClusterDesired
        || change instanceof ClusterObserved
        || ClusterSummary.isRetracted(change)
        || change instanceof ControlPlaneDesired
        || (isOfControlPlane(change)
            && (Deployments.isHeld(deployment)
                || InPlaceRollout.isBlocked(deployment)
                || DeploymentProgress.isAffectedBy(deployment, change)))
        || (change instanceof Machine machine && isOf(Objects.labels(machine), deployment))
        || (change instanceof MachineSet set
            && Adoption.canAdopt(deployment, deployment.getSpec().selector, set));
  }

  private static boolean isOfControlPlane(Object change) {
    return change instanceof ControlPlaneObserved
        || (change instanceof Machine machine && MachineController.isControlPlane(machine));
  }

  private static boolean isOf(Map<String, String> labels, MachineDeployment deployment) {
    return deployment.getMetadata().getName().equals(labels.get(Labels.DEPLOYMENT));
  }

  @Override
  public ResourcePlan<MachineDeployment> plan(
      MachineDeployment deployment, ClusterSnapshot snapshot) {
    PlanningScope<MachineDeployment, Void> scope =
        new PlanningScope<>(deployment, snapshot, Void.class, null);
    Optional<ClusterSummary> cluster = ClusterSummary.of(snapshot);
    if (deployment.getStatus() == null) {
      deployment.setStatus(new MachineDeploymentStatus());
    }
    if (!Objects.isDeleting(deployment)) {
      Objects.addFinalizer(deployment, Labels.MACHINEDEPLOYMENT_FINALIZER);
      Objects.setLabel(deployment, Labels.CLUSTER, deployment.getSpec().clusterName);
    }
    TemplateHold.plan(deployment, snapshot);
    InPlaceRollout inPlace = new InPlaceRollout(scope);
    if (cluster.isPresent() && Obstacles.of(deployment, snapshot).stopAll()) {
      inPlace.finish();
      DeploymentConditions.setPaused(deployment, scope.now());
      return scope.build();
    }
    if (cluster.isPresent()) {
      Objects.ensureClusterOwner(deployment, deployment.getSpec().clusterName, cluster.get().uid());
      if (cluster.get().removesWorkers() && !Objects.isDeleting(deployment)) {
        scope.effect(
            new Effect.Delete(
                deployment,
                new Note(MachineReason.ClusterDeleting, "the Cluster is being deleted")));
      }
    }
    RotatedWorkers.follow(deployment, snapshot);
    RefreshGate.follow(deployment, snapshot);
    List<MachineSet> sets = claimSets(scope, cluster);
    RolloutGate gate = DeploymentHold.gate(deployment, sets, snapshot);
    gate.writeReport(deployment);
    if (Objects.isDeleting(deployment)) {
      deleteSets(sets, scope);
    } else if (cluster.isPresent() && !cluster.get().deleting()) {
      syncSets(sets, gate, inPlace, scope);
      Deployments.restartTimes(deployment)
          .map(Deployments::toInstant)
          .filter(scope.now()::isBefore)
          .forEach(scope::wakeAt);
    }
    Machines machines = Machines.of(snapshot).where(machine -> isOf(machine.labels(), deployment));
    DeploymentConditions.updateStatus(
        deployment, sets, machines, gate, TemplateCheck.findProblem(scope), scope.now());
    DeploymentProgress.report(deployment, machines, snapshot);
    inPlace.finish();
    return scope.build();
  }

  /** Adopts matching MachineSets, and returns all MachineSets of the deployment. */
  private static List<MachineSet> claimSets(
      PlanningScope<MachineDeployment, Void> scope, Optional<ClusterSummary> cluster) {
    MachineDeployment deployment = scope.object();
    boolean adopts = cluster.isPresent() && !cluster.get().deleting();
    List<MachineSet> sets = new ArrayList<>();
    for (MachineSet set : scope.snapshot().all(MachineSet.class)) {
      if (Objects.isControlledBy(set, deployment)) {
        sets.add(set);
      } else if (adopts && Adoption.canAdopt(deployment, deployment.getSpec().selector, set)) {
        MachineSet adopted = Adoption.adoptedCopy(set, deployment, MachineSet.class);
        Objects.setLabel(adopted, Labels.DEPLOYMENT, deployment.getMetadata().getName());
        sets.add(adopted);
        scope.effect(
            new Effect.Update(
                adopted,
                Note.of(
                    MachineReason.Adopted,
                    "MachineDeployment %s adopts the MachineSet, which matches its selector and has no"
                        + " controller owner reference",
                    deployment.getMetadata().getName())));
      }
    }
    return sets;
  }

  private static void deleteSets(
      List<MachineSet> sets, PlanningScope<MachineDeployment, Void> scope) {
    if (sets.isEmpty()) {
      Objects.removeFinalizer(scope.object(), Labels.MACHINEDEPLOYMENT_FINALIZER);
    }
    MachineSpec.Deletion timeouts = scope.object().getSpec().template.spec.deletion;
    for (MachineSet set : sets) {
      if (Objects.isDeleting(set)) {
        propagateTimeouts(timeouts, set, scope);
      } else {
        scope.effect(
            new Effect.Delete(
                set,
                new Note(MachineReason.OwnerDeleting, "its MachineDeployment is being deleted")));
      }
    }
  }

  /** A timeout is how users end a drain that holds up the deletion. */
  private static void propagateTimeouts(
      MachineSpec.Deletion timeouts, MachineSet set, PlanningScope<MachineDeployment, Void> scope) {
    MachineSet next = Mapper.copy(set, MachineSet.class);
    next.getSpec().template.spec.deletion = timeouts;
    if (!Mapper.valueToTree(next.getSpec()).equals(Mapper.valueToTree(set.getSpec()))) {
      scope.effect(
          new Effect.Update(
              next,
              new Note(
                  MachineReason.TemplateChanged,
                  "updating the MachineSet, because the deletion timeouts of its MachineDeployment have changed")));
    }
  }

  private static void syncSets(
      List<MachineSet> sets,
      RolloutGate gate,
      InPlaceRollout inPlace,
      PlanningScope<MachineDeployment, Void> scope) {
    MachineDeployment deployment =
        DeploymentHold.asPermitted(scope.object(), gate, sets, scope.snapshot());
    boolean followsSpec = deployment == scope.object();
    boolean admitted = followsSpec ? gate.isAdmitted() : gate.hasRestartPermit();
    Optional<MachineSet> current = Deployments.currentSet(deployment, sets, scope.now());
    boolean paused = Boolean.TRUE.equals(deployment.getSpec().paused);
    if (current.isEmpty() && !paused && admitted) {
      createSet(deployment, sets, scope);
      return;
    }
    int unavailable =
        UnavailableLimit.plan(
            deployment, current.filter(_ -> !paused && !gate.isStopped()), sets, scope);
    RolloutPlanner.Scaling scaling;
    if (paused) {
      scaling = RolloutPlanner.planPaused(deployment, sets);
    } else if (gate.isStopped()
        && !Obstacles.of(deployment, scope.snapshot()).admit(Activity.Repair)) {
      // A held rollout still takes unavailable workers away, which is a repair.
      scaling = RolloutPlanner.Scaling.NONE;
    } else if (gate.isStopped()
        && DeploymentChecks.keepsSpare(deployment, sets, gate, scope.snapshot())) {
      scaling = RolloutPlanner.planPaused(deployment, sets);
    } else if (gate.isStopped()) {
      scaling = new DeploymentHold(deployment, current, sets, scope.snapshot()).plan(admitted);
    } else if (UnavailableLimit.isAwaited(unavailable, scope)) {
      scaling = RolloutPlanner.Scaling.NONE;
    } else {
      scaling =
          RolloutPlanner.plan(
              deployment,
              current.get(),
              sets,
              Machines.of(scope.snapshot()),
              unavailable,
              gate.checks().findSuspectSince().isPresent());
    }
    if (!paused && !gate.isStopped() && !gate.isHeld()) {
      scaling = inPlace.revise(scaling, current.get(), sets, unavailable);
    }
    scaling.notes().values().forEach(scope::because);
    for (MachineSet set : sets) {
      boolean isCurrent = current.filter(candidate -> candidate == set).isPresent();
      MachineSet next = desiredSet(set, isCurrent, scaling, deployment);
      if (!isCurrent && (gate.isHeld() || gate.isStopped())) {
        DeploymentSets.propagateToHeld(deployment, next);
      }
      setCreation(next, isCurrent, paused || gate.isStopped(), scope);
      inPlace.mark(next);
      if (isCurrent) {
        setRevision(scope.object(), next, sets);
      }
      scope.effect(new Effect.Update(next, updateReason(set, scaling)));
      if (!isCurrent
          && !paused
          && current.isPresent()
          && isScaledToZero(set)
          && !inPlace.needs(set, sets)) {
        scope.effect(
            new Effect.Delete(
                set,
                Note.of(
                    MachineReason.ScalingDown,
                    "MachineSet %s has no Machines left",
                    set.getMetadata().getName())));
      }
    }
  }

  private static void createSet(
      MachineDeployment deployment,
      List<MachineSet> sets,
      PlanningScope<MachineDeployment, Void> scope) {
    long revision = nextRevision(sets);
    boolean first = sets.isEmpty();
    scope.effect(
        new Effect.Create(
            DeploymentSets.machineSet(deployment, revision, first),
            first
                ? Note.of(
                    MachineReason.Created,
                    "first MachineSet of MachineDeployment %s",
                    deployment.getMetadata().getName())
                : Note.of(
                    MachineReason.TemplateChanged,
                    "the template of MachineDeployment %s changed, so this MachineSet is created as revision %d",
                    deployment.getMetadata().getName(),
                    revision)));
  }

  /** A MachineSet as it should be now. */
  private static MachineSet desiredSet(
      MachineSet set,
      boolean isCurrent,
      RolloutPlanner.Scaling scaling,
      MachineDeployment deployment) {
    MachineSet next = Mapper.copy(set, MachineSet.class);
    Integer replicas = scaling.replicas().get(set.getMetadata().getName());
    if (replicas != null) {
      next.getSpec().replicas = replicas;
    }
    // Old sets get the timeouts too: their Machines are the next to be drained.
    next.getSpec().template.spec.deletion = deployment.getSpec().template.spec.deletion;
    if (isCurrent) {
      DeploymentSets.propagateInPlace(deployment, next);
    }
    setReplicaAnnotations(deployment, next);
    return next;
  }

  /** With OnDelete, a Machine that the user deletes must not come back with an old template. */
  private static void setCreation(
      MachineSet set,
      boolean isCurrent,
      boolean stopped,
      PlanningScope<MachineDeployment, Void> scope) {
    boolean banned =
        !isCurrent
            && (stopped
                ? !MachineSetController.mayCreate(set)
                : Deployments.isOnDelete(scope.object()));
    Objects.setAnnotation(set, Labels.DISABLE_CREATE, Boolean.toString(banned));
  }

  /** The current set has the highest revision, also after the template was changed back. */
  private static void setRevision(
      MachineDeployment deployment, MachineSet current, List<MachineSet> sets) {
    String name = current.getMetadata().getName();
    List<MachineSet> others =
        sets.stream().filter(set -> !set.getMetadata().getName().equals(name)).toList();
    String revision = Long.toString(Math.max(revision(current), nextRevision(others)));
    Objects.setAnnotation(current, Labels.REVISION, revision);
    Objects.setAnnotation(deployment, Labels.REVISION, revision);
  }

  private static void setReplicaAnnotations(MachineDeployment deployment, MachineSet set) {
    int desired = Deployments.replicas(deployment);
    long surge =
        Deployments.isOnDelete(deployment) ? 0 : RolloutPlanner.maxSurge(deployment, desired);
    Objects.setAnnotation(set, Labels.DESIRED_REPLICAS, Integer.toString(desired));
    Objects.setAnnotation(set, Labels.MAX_REPLICAS, Long.toString(desired + surge));
  }

  static Note updateReason(MachineSet set, RolloutPlanner.Scaling scaling) {
    return scaling
        .notes()
        .getOrDefault(
            set.getMetadata().getName(),
            new Note(
                MachineReason.TemplateChanged,
                "the MachineSet is updated in place to match its MachineDeployment, without a rollout"));
  }

  /** Whether an old set has no Machines left and should have none. */
  private static boolean isScaledToZero(MachineSet set) {
    return !Objects.isDeleting(set)
        && Integer.valueOf(0).equals(set.getSpec().replicas)
        && set.getStatus() != null
        && Integer.valueOf(0).equals(set.getStatus().replicas);
  }

  private static long nextRevision(List<MachineSet> sets) {
    return 1 + sets.stream().mapToLong(MachineDeploymentController::revision).max().orElse(0);
  }

  /** Users may write the annotation too. A value that is no number counts as 0. */
  private static long revision(MachineSet set) {
    return Objects.annotation(set, Labels.REVISION)
        .filter(text -> text.matches("[0-9]{1,18}"))
        .map(Long::parseLong)
        .orElse(0L);
  }
}
