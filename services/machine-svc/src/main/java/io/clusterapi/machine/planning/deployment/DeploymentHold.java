package io.clusterapi.machine.planning.deployment;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.RefreshGate;
import io.clusterapi.loop.plan.RolloutGate;
import io.clusterapi.loop.plan.RolloutGate.Distance;
import io.clusterapi.machine.planning.machine.MachineTraits;
import io.clusterapi.machine.planning.machine.Machines;
import io.clusterapi.machine.planning.set.MachineSetController;
import io.clusterapi.machine.planning.set.PreflightChecks;
import io.clusterapi.machine.planning.state.Deployments;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.machine.planning.state.RotatedWorkers;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.rollout.ReplacingFields;
import io.clusterapi.planning.Note;
import io.clusterapi.rollout.RefreshStart;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Plans the MachineSets of a MachineDeployment whose rollout is held. They scale, repair, and
 * finish the replacements that have begun.
 */
final class DeploymentHold {
  private final MachineDeployment deployment;
  private final Optional<MachineSet> current;
  private final ClusterSnapshot snapshot;
  private final int desired;

  /** The sets that are not being deleted, oldest first. */
  private final List<MachineSet> sets;

  private final Map<String, Integer> replicas = new LinkedHashMap<>();

  DeploymentHold(
      MachineDeployment deployment,
      Optional<MachineSet> current,
      List<MachineSet> sets,
      ClusterSnapshot snapshot) {
    this.deployment = deployment;
    this.current = current;
    this.snapshot = snapshot;
    this.desired = Deployments.replicas(deployment);
    this.sets =
        sets.stream()
            .filter(set -> !Objects.isDeleting(set))
            .sorted(Comparator.comparing(set -> set.getMetadata().getCreationTimestamp()))
            .toList();
    this.sets.forEach(set -> replicas.put(name(set), MachineSetController.desired(set)));
  }

  static RolloutGate gate(
      MachineDeployment deployment, List<MachineSet> sets, ClusterSnapshot snapshot) {
    return RolloutGate.of(
        deployment,
        snapshot,
        () ->
            new DeploymentHold(
                    deployment,
                    Deployments.currentSet(deployment, sets, snapshot.now()),
                    sets,
                    snapshot)
                .facts());
  }

  /**
   * The deployment that the sets follow. While only a rotation or a refresh may replace Machines,
   * that is a copy with the template that runs.
   */
  static MachineDeployment asPermitted(
      MachineDeployment deployment,
      RolloutGate gate,
      List<MachineSet> sets,
      ClusterSnapshot snapshot) {
    if (!gate.isRestartDue() || !gate.isHeld()) {
      return deployment;
    }
    DeploymentHold hold = new DeploymentHold(deployment, Optional.empty(), sets, snapshot);
    if (gate.isAdmitted() && hold.canJoin(DeploymentSets.machineSet(deployment, 0, false))) {
      return deployment;
    }
    MachineSet model =
        hold.sets.stream()
            .filter(set -> !hold.isRotated(set) && !hold.isRefreshed(set))
            .reduce((_, newer) -> newer)
            .orElseGet(() ->
                Collections.max(
                    hold.sets, Comparator.comparing(hold::canJoin).thenComparing(hold.byProof())));
    return withReplacingFieldsOf(model, deployment);
  }

  /** A copy that does not outdate the set by an edit. It keeps all fields that change in place. */
  static MachineDeployment withReplacingFieldsOf(MachineSet set, MachineDeployment deployment) {
    MachineDeployment copy = Mapper.copy(deployment, MachineDeployment.class);
    MachineSpec wanted = copy.getSpec().template.spec;
    MachineSpec running = set.getSpec().template.spec;
    wanted.version = running.version;
    wanted.failureDomain = running.failureDomain;
    wanted.bootstrap = running.bootstrap;
    wanted.infrastructureRef = running.infrastructureRef;
    if (copy.getSpec().rollout != null) {
      copy.getSpec().rollout.after = null;
    }
    return copy;
  }

  private RolloutGate.Facts facts() {
    List<MachineSet> rotated = sets.stream().filter(this::isRotated).toList();
    boolean refreshing = sets.stream().anyMatch(this::isRefreshed);
    boolean restarts = refreshing || !rotated.isEmpty();
    RolloutGate.Facts facts =
        (restarts ? factsDuringRotation(rotated) : factsWithoutRotation())
            .withRefresh(RefreshGate.isAsked(snapshot) ? findAge(refreshing) : null);
    // With OnDelete, the user starts each replacement.
    return Deployments.isOnDelete(deployment)
        ? facts
        : facts.at(() -> DeploymentChecks.locate(deployment, current, sets, restarts, snapshot));
  }

  /** A deployment whose Machines only its user replaces reports no age, and so gets no order. */
  private RefreshGate.Facts findAge(boolean refreshing) {
    if (!refreshing
        && (Deployments.isOnDelete(deployment)
            || Boolean.TRUE.equals(deployment.getSpec().paused))) {
      return RefreshGate.Facts.EXEMPT;
    }
    return new RefreshGate.Facts(
        sets.stream()
            .flatMap(set -> machines(set).list().stream())
            .map(machine -> Instant.parse(machine.getMetadata().getCreationTimestamp()))
            .min(Instant::compareTo)
            .orElse(null),
        Distance.of(refreshing, sets.stream().mapToInt(this::countAvailable).sum() >= desired));
  }

  private boolean isRefreshed(MachineSet set) {
    return RefreshStart.of(deployment).filter(start -> start.outdates(set)).isPresent();
  }

  /**
   * A rotation or a refresh lasts until its old sets are gone, so that no later scaling uses one of
   * them.
   */
  private RolloutGate.Facts factsDuringRotation(List<MachineSet> rotated) {
    boolean onDelete = Deployments.isOnDelete(deployment);
    List<MachineSet> edited = sets.stream().filter(this::isEdited).toList();
    boolean allEdited = edited.size() == sets.size();
    boolean outdated =
        allEdited || (!onDelete && edited.stream().anyMatch(set -> replicas.get(name(set)) > 0));
    return new RolloutGate.Facts(
        Distance.of(outdated, false),
        ReplacingFields.fingerprint(deployment),
        edited.stream().flatMap(set -> findRestart(set).stream()).findFirst().orElse(null),
        countMachines(edited),
        findNewVersion(edited),
        null,
        rotated.isEmpty()
            ? null
            : new RolloutGate.Rotated(
                countMachines(rotated), onDelete && rotated.size() < sets.size()));
  }

  private boolean isRotated(MachineSet set) {
    return RotatedWorkers.findApart(deployment).filter(time -> isOverdue(set, time)).isPresent();
  }

  private boolean isEdited(MachineSet set) {
    return findRestart(set).isPresent()
        || !Deployments.rolloutKey(set.getSpec().template.spec)
            .equals(Deployments.rolloutKey(deployment.getSpec().template.spec));
  }

  /** spec.rollout.after, if it outdates the set. */
  private Optional<String> findRestart(MachineSet set) {
    return Optional.ofNullable(deployment.getSpec().rollout)
        .map(rollout -> rollout.after)
        .filter(time -> isOverdue(set, time));
  }

  private boolean isOverdue(MachineSet set, String time) {
    return Deployments.isOverdue(set, Deployments.toInstant(time), snapshot.now());
  }

  private int countMachines(List<MachineSet> some) {
    return some.stream().mapToInt(set -> machines(set).count()).sum();
  }

  /** The declared version, if one of the sets has another; else null. */
  private String findNewVersion(List<MachineSet> old) {
    String version = deployment.getSpec().template.spec.version;
    return version != null
            && old.stream().anyMatch(set -> !version.equals(set.getSpec().template.spec.version))
        ? version
        : null;
  }

  private RolloutGate.Facts factsWithoutRotation() {
    // With OnDelete, the user replaces the Machines once the new set exists.
    boolean byHand = current.isPresent() && Deployments.isOnDelete(deployment);
    List<MachineSet> old =
        byHand ? List.of() : oldSets().stream().filter(set -> !isCorrected(set)).toList();
    int machines = countMachines(old);
    boolean outdated =
        old.stream().anyMatch(set -> current.isEmpty() || replicas.get(name(set)) > 0);
    boolean available =
        byHand || (machines == 0 && current.map(this::countAvailable).orElse(0) >= desired);
    return new RolloutGate.Facts(
        Distance.of(outdated, available),
        ReplacingFields.fingerprint(deployment),
        old.stream().anyMatch(set -> Deployments.isOverdue(deployment, set, snapshot.now()))
            ? Deployments.findRestart(deployment, snapshot.now()).orElseThrow()
            : null,
        machines,
        findNewVersion(old),
        null);
  }

  /**
   * @param admitted whether the current set may get Machines
   */
  RolloutPlanner.Scaling plan(boolean admitted) {
    Optional<MachineSet> next = current.filter(set -> admitted && canJoin(set));
    if (next.isPresent()) {
      // The control plane has left these versions behind, so the next set repairs for them.
      for (MachineSet set : oldSets()) {
        if (!canJoin(set)) {
          replicas.merge(name(set), count(set, machine -> !machine.isMarked()), Math::min);
        }
      }
    }
    // The edit may have raised its set before the hold arrived. Those Machines will not come.
    current
        .filter(set -> !admitted && !canJoin(set))
        .ifPresent(set -> replicas.merge(name(set), count(set, _ -> true), Math::min));
    current.ifPresent(set -> replicas.merge(name(set), desired, Math::min));
    int total = replicas.values().stream().mapToInt(Integer::intValue).sum();
    if (total < desired) {
      grow(desired - total, next);
    } else {
      shrink(total - desired);
    }
    Map<String, Note> notes = new LinkedHashMap<>();
    Map<String, Integer> changed = new LinkedHashMap<>();
    sets.forEach(set ->
        RolloutPlanner.scale(
            set,
            replicas.get(name(set)),
            changed,
            notes,
            "the MachineDeployment's rollout is on hold, but it is still scaled to "
                + desired
                + " replicas"));
    return new RolloutPlanner.Scaling(changed, notes);
  }

  /**
   * Scaling uses the set that has proved itself most. The next set replaces the Machines that the
   * rollout has taken.
   */
  private void grow(int missing, Optional<MachineSet> next) {
    MachineSet proved = Collections.max(sets, byProof());
    boolean scaled =
        !Objects.annotation(proved, Labels.DESIRED_REPLICAS)
            .orElse("")
            .equals(Integer.toString(desired));
    if (next.isPresent() && !scaled) {
      int hosts =
          sets.stream()
              .mapToInt(set -> Math.max(replicas.get(name(set)), machines(set).count()))
              .sum();
      int room = desired + RolloutPlanner.maxSurge(deployment, desired) - hosts;
      replicas.merge(name(next.get()), Math.max(0, Math.min(missing, room)), Integer::sum);
    } else {
      replicas.merge(
          name(next.filter(_ -> !canJoin(proved)).orElse(proved)), missing, Integer::sum);
    }
  }

  private Comparator<MachineSet> byProof() {
    return Comparator.comparing(MachineSetController::mayCreate)
        .thenComparing(this::countAvailable)
        .thenComparing(MachineSetController::desired);
  }

  /**
   * Unavailable old Machines go first. An available one goes only when its replacement is
   * available.
   */
  private void shrink(int surplus) {
    int left = surplus;
    for (MachineSet set : oldSets()) {
      left -= take(set, Math.min(left, countMissing(set)));
    }
    left -= current.map(this::countMissing).orElse(0);
    for (MachineSet set : oldSets()) {
      left -= take(set, left);
    }
  }

  private int take(MachineSet set, int most) {
    int taken = Math.max(0, Math.min(most, replicas.get(name(set))));
    replicas.merge(name(set), -taken, Integer::sum);
    return taken;
  }

  /** No hold protects a set without instances. A new version still needs its permit. */
  private boolean isCorrected(MachineSet set) {
    return RolloutPlanner.isRejected(deployment, set, Machines.of(snapshot))
        && findNewVersion(List.of(set)) == null;
  }

  private boolean canJoin(MachineSet set) {
    return PreflightChecks.failing(set, snapshot).isEmpty();
  }

  private List<MachineSet> oldSets() {
    return sets.stream().filter(set -> set != current.orElse(null)).toList();
  }

  private int countMissing(MachineSet set) {
    return Math.max(0, replicas.get(name(set)) - countAvailable(set));
  }

  private int countAvailable(MachineSet set) {
    return count(set, MachineTraits::isAvailable);
  }

  private int count(MachineSet set, Predicate<MachineTraits> which) {
    return machines(set).staying().count(which);
  }

  private Machines machines(MachineSet set) {
    return Machines.of(snapshot).controlledBy(set);
  }

  private static String name(MachineSet set) {
    return set.getMetadata().getName();
  }
}
