package io.clusterapi.machine.planning.deployment;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.InPlaceUpdater;
import io.clusterapi.loop.plan.InPlaceUpdater.Verdict;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.machine.planning.deployment.RolloutPlanner.Scaling;
import io.clusterapi.machine.planning.machine.InPlaceChanges;
import io.clusterapi.machine.planning.machine.MachineTraits;
import io.clusterapi.machine.planning.machine.MachineUpdate;
import io.clusterapi.machine.planning.machine.Machines;
import io.clusterapi.machine.planning.machine.SetMachines;
import io.clusterapi.machine.planning.set.DeletionOrder;
import io.clusterapi.machine.planning.set.MachineSetController;
import io.clusterapi.machine.planning.set.PreflightChecks;
import io.clusterapi.machine.planning.set.Remediation;
import io.clusterapi.machine.planning.set.Replicas;
import io.clusterapi.machine.planning.set.SetMemory;
import io.clusterapi.machine.planning.state.Deployments;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.machine.planning.state.Providers;
import io.clusterapi.machine.planning.state.TemplateKeys;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.ConditionCause;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.move.YoungerHost;
import io.clusterapi.model.runtime.InPlaceMarks;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Changes a step of a rolling update: where an old set would delete a Machine that an extension can
 * update, the Machine moves to the current set. It counts as unavailable until it is updated, so
 * the limits of the rollout hold. If the extension says that it stays available, no Machine is
 * added, and maxUnavailable Machines are updated at a time, but at least one.
 *
 * <p>The Machine and the replicas of both sets change in one transaction. Upstream's annotations
 * for the handshake between the sets are therefore not needed.
 */
public final class InPlaceRollout {
  public static final String ASK = "can-update-machine-set";

  /**
   * The request of {@link #ASK}.
   *
   * @param machine one of the old set, for a dry run on its host
   * @param obstacle why no extension can update the set; null if none is known
   */
  public record Question(String oldSet, String newSet, String machine, String obstacle) {}

  /**
   * The question about an old set.
   *
   * @param verdict empty unless the extension has permitted an update or a replacement
   */
  private record Inquiry(MachineSet set, Operation question, Optional<Verdict> verdict) {
    boolean isCovered() {
      return verdict.filter(Verdict::allows).isPresent();
    }

    boolean keepsAvailability() {
      return verdict.filter(Verdict::keepsAvailability).isPresent();
    }

    boolean isBlocked() {
      return InPlaceUpdater.isBlocked(question);
    }

    /** The call fails, or the extension is still deciding. */
    boolean isDelayed() {
      return question.isUnderWay() && question.problem().isPresent() && !isBlocked();
    }
  }

  private final PlanningScope<MachineDeployment, ?> scope;
  private final List<Operation> questions = new ArrayList<>();
  private final Set<String> remarks = new TreeSet<>();
  private boolean preflightFailed;
  private final Set<String> handingOver = new HashSet<>();

  InPlaceRollout(PlanningScope<MachineDeployment, ?> scope) {
    this.scope = scope;
  }

  /** Whether an extension could update the Machines of an old set. */
  static boolean isEligible(
      MachineDeployment deployment, MachineSet set, ClusterSnapshot snapshot) {
    return isAskedAbout(deployment, set, snapshot) && findObstacle(deployment, set).isEmpty();
  }

  /** The extension may also forbid the replacement of Machines that it cannot update. */
  private static boolean isAskedAbout(
      MachineDeployment deployment, MachineSet set, ClusterSnapshot snapshot) {
    return InPlaceUpdater.exists(snapshot)
        && !Objects.isDeleting(set)
        && !Deployments.isOnDelete(deployment)
        && !Deployments.isOverdue(deployment, set, snapshot.now())
        && !Deployments.rolloutKey(set.getSpec().template.spec)
            .equals(Deployments.rolloutKey(deployment.getSpec().template.spec));
  }

  private static Optional<String> findObstacle(MachineDeployment deployment, MachineSet set) {
    MachineSpec old = set.getSpec().template.spec;
    MachineSpec wanted = deployment.getSpec().template.spec;
    if (!areAlike(old.infrastructureRef, wanted.infrastructureRef)
        || !areAlike(old.bootstrap.configRef, wanted.bootstrap.configRef)) {
      return Optional.of("the kind of a template changes");
    }
    return java.util.Objects.equals(old.failureDomain, wanted.failureDomain)
            || Providers.isForeign(wanted.infrastructureRef)
        ? Optional.empty()
        : Optional.of(
            "the new template has a different failure domain, and an existing instance cannot move"
                + " between failure domains");
  }

  private static boolean areAlike(
      ContractVersionedObjectReference old, ContractVersionedObjectReference wanted) {
    return old == null || wanted == null
        ? old == null && wanted == null
        : old.kind.equals(wanted.kind) && old.kind.endsWith("Template");
  }

  /** Whether the deployment waits for preflight checks. */
  static boolean isBlocked(MachineDeployment deployment) {
    return deployment.getStatus() != null
        && ConditionCause.find(
                deployment.getStatus().conditions,
                "RollingOut",
                ConditionCause.Code.PreflightFailed)
            .isPresent();
  }

  /**
   * @param replacing the step as it would be without updates in place
   * @param unavailable the step's maxUnavailable
   */
  Scaling revise(Scaling replacing, MachineSet current, List<MachineSet> sets, int unavailable) {
    MachineDeployment deployment = scope.object();
    List<Inquiry> inquiries =
        sets.stream()
            .filter(set -> isAskedAbout(deployment, set, scope.snapshot()))
            .filter(_ -> countMissing(current) > 0)
            .flatMap(set -> ask(set, current).stream())
            .toList();
    List<Inquiry> covered = inquiries.stream().filter(Inquiry::isCovered).toList();
    List<MachineSet> kept =
        inquiries.stream().filter(Inquiry::isBlocked).map(Inquiry::set).toList();
    List<String> blocked =
        covered.isEmpty() ? List.of() : PreflightChecks.failing(current, scope.snapshot());
    blocked.forEach(check -> remarks.add("Updates in place wait: " + check));
    preflightFailed |= !blocked.isEmpty();
    Optional<Scaling> step =
        kept.isEmpty() ? Optional.of(replacing) : planWithout(kept, current, sets, unavailable);
    if (!blocked.isEmpty() || step.isEmpty() || inquiries.stream().anyMatch(Inquiry::isDelayed)) {
      // A Machine that the rollout has taken must not come back with its old template.
      return sets.stream().mapToInt(InPlaceRollout::replicas).sum()
              < Deployments.replicas(deployment)
          ? new DeploymentHold(deployment, Optional.of(current), sets, scope.snapshot()).plan(true)
          : RolloutPlanner.planPaused(deployment, sets);
    }
    if (inquiries.stream().anyMatch(one -> one.verdict().isEmpty() && !one.isBlocked())) {
      return Scaling.NONE;
    }
    if (!step.get().replicas().isEmpty()) {
      // The condition loses its remark with the last old Machine, so an event keeps it.
      inquiries.stream()
          .filter(one -> !one.isBlocked())
          .flatMap(one -> InPlaceUpdater.describe(one.question()).stream())
          .distinct()
          .forEach(remark -> scope.because(new Note(MachineReason.NotUpdatedInPlace, remark)));
    }
    return covered.isEmpty() ? step.get() : update(covered, step.get(), current, sets, unavailable);
  }

  /**
   * The step of a deployment that consists only of the other sets, so that these get the whole
   * surge. Empty if none of them can roll out.
   */
  private Optional<Scaling> planWithout(
      List<MachineSet> kept, MachineSet current, List<MachineSet> sets, int unavailable) {
    MachineDeployment rest = Mapper.copy(scope.object(), MachineDeployment.class);
    int staying = kept.stream().mapToInt(InPlaceRollout::replicas).sum();
    int serving =
        kept.stream()
            .mapToInt(set -> machinesOf(set).staying().count(MachineTraits::isAvailable))
            .sum();
    rest.getSpec().replicas = Deployments.replicas(scope.object()) - staying;
    List<MachineSet> others =
        sets.stream().filter(set -> kept.stream().noneMatch(one -> one == set)).toList();
    if (rest.getSpec().replicas < Math.max(1, replicas(current))
        || others.stream().noneMatch(set -> set != current && replicas(set) > 0)) {
      return Optional.empty();
    }
    int limit = unavailable - Math.max(0, staying - serving);
    return Optional.of(
        RolloutPlanner.plan(rest, current, others, Machines.of(scope.snapshot()), limit));
  }

  private Scaling update(
      List<Inquiry> covered,
      Scaling replacing,
      MachineSet current,
      List<MachineSet> sets,
      int unavailable) {
    Scaling revised =
        new Scaling(
            new LinkedHashMap<>(replacing.replicas()), new LinkedHashMap<>(replacing.notes()));
    boolean needsSpare = covered.stream().noneMatch(Inquiry::keepsAvailability);
    int gained = countNewHosts(replacing, current, sets, needsSpare);
    int finished =
        machinesOf(current).staying().count(one -> one.isAvailable() && !isUnfinished(one));
    int slots = Math.max(1, unavailable) - Math.max(0, replicas(current) - finished);
    for (Inquiry one : covered) {
      int allowed =
          one.keepsAvailability()
              ? Math.min(replicas(one.set()), Math.max(0, slots - gained))
              : -change(one.set(), replacing);
      gained += shrink(one, current, allowed, countMissing(current) - gained, revised);
    }
    resize(current, gained, revised);
    return revised;
  }

  /** Marks the planner's copy of a set that has handed Machines over in this plan. */
  void mark(MachineSet set) {
    if (handingOver.contains(name(set))) {
      Objects.setAnnotation(set, InPlaceMarks.HANDED_OVER, "");
    }
  }

  /**
   * An emptied set stays until the updates end: they read its templates, and a topology's upgrade
   * waits for it.
   */
  boolean needs(MachineSet emptied, List<MachineSet> sets) {
    return Objects.annotations(emptied).containsKey(InPlaceMarks.HANDED_OVER)
        && sets.stream().anyMatch(set -> machinesOf(set).any(InPlaceRollout::isUnfinished));
  }

  /** Forgets the answers that this plan did not use, and adds its remarks to the written status. */
  void finish() {
    InPlaceUpdater.forgetOthers(scope, ASK, questions);
    findRollingOut(scope.object())
        .filter(_ -> preflightFailed)
        .ifPresent(ConditionCause.of(ConditionCause.Code.PreflightFailed)::addTo);
    findRollingOut(scope.object())
        .ifPresent(condition -> {
          InPlaceUpdater.showReason(condition, questions);
          remarks.forEach(
              remark -> condition.setMessage((condition.getMessage() + "\n* " + remark).strip()));
        });
  }

  private static Optional<Condition> findRollingOut(MachineDeployment deployment) {
    return Optional.ofNullable(deployment.getStatus())
        .flatMap(status -> Conditions.get(status.conditions, "RollingOut"));
  }

  /** Empty for a set without running Machines. */
  private Optional<Inquiry> ask(MachineSet set, MachineSet current) {
    Machines running = machinesOf(set).staying().where(MachineTraits::hasNode);
    if (running.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> obstacle =
        running.any(one -> one.annotations().containsKey(YoungerHost.ADOPTED))
            ? Optional.of(InPlaceUpdater.ADOPTED)
            : findObstacle(scope.object(), set);
    String target = current.getMetadata().getUid() + obstacle.orElse("");
    Operation question = InPlaceUpdater.call(scope, ASK, set.getMetadata().getUid(), target);
    questions.add(question);
    InPlaceUpdater.describe(question).ifPresent(remarks::add);
    if (question.state().isEmpty()) {
      question.begin(
          Mapper.valueToTree(
                  new Question(
                      name(set),
                      name(current),
                      running.firstNames(1).getFirst(),
                      obstacle.orElse(null)))
              .toString(),
          Note.of(
              MachineReason.RollingOut,
              "asking whether the Machines of MachineSet %s can be updated in place",
              name(set)));
    } else if (question.isUnderWay()
        && !running
            .names()
            .contains(
                InPlaceUpdater.read(question.state().get().intent().request(), Question.class)
                    .machine())) {
      question.forget();
      scope.wakeAfter(Duration.ofSeconds(1));
    }
    Optional<Verdict> verdict =
        InPlaceUpdater.takeVerdict(question, scope)
            .map(given -> obstacle.map(Verdict::new).orElse(given));
    return Optional.of(new Inquiry(set, question, verdict));
  }

  /** Missing Machines are created. Of the surge only one is, and only if nothing else can go on. */
  private int countNewHosts(
      Scaling replacing, MachineSet current, List<MachineSet> sets, boolean needsSpare) {
    int total =
        sets.stream()
            .mapToInt(set ->
                Math.max(Objects.isDeleting(set) ? 0 : replicas(set), machinesOf(set).count()))
            .sum();
    boolean busy =
        Replicas.of(machinesOf(current)).available() != replicas(current)
            || machinesOf(current).any(InPlaceRollout::isUnfinished)
            || sets.stream()
                .anyMatch(set ->
                    change(set, replacing) < 0
                        || machinesOf(set).count() > replicas(set)
                        || machinesOf(set).any(MachineTraits::updating));
    return Math.min(
        change(current, replacing),
        Math.max(Deployments.replicas(scope.object()) - total, needsSpare && !busy ? 1 : 0));
  }

  /**
   * Returns the number of moved Machines. Unavailable Machines leave first, as the step expects.
   */
  private int shrink(Inquiry covered, MachineSet current, int allowed, int room, Scaling scaling) {
    MachineSet set = covered.set();
    String order = set.getSpec().deletion == null ? null : set.getSpec().deletion.order;
    Machines live = machinesOf(set).staying();
    int lost = Math.min(allowed, Math.max(0, replicas(set) - live.count()));
    List<Machine> leaving =
        allowed == lost
            ? List.of()
            : DeletionOrder.sorted(live.list(), order, scope.now()).stream()
                .sorted(Comparator.comparing(DeletionOrder::isAvailable))
                .limit(allowed - lost)
                .toList();
    int moved = 0;
    for (Machine machine : leaving) {
      if (Remediation.isMarked(machine) || !hasNode(machine)) {
        scope.effect(
            new Effect.Delete(
                machine,
                new Note(
                    MachineReason.ScalingDown,
                    "the Machine is outdated, and cannot be updated in place because it is"
                        + " unhealthy or has no Node")));
        lost++;
      } else if (moved < room && !MachineUpdate.isUnderWay(machine)) {
        move(machine, set, current, covered.keepsAvailability());
        moved++;
      }
    }
    resize(set, -lost - moved, scaling);
    return moved;
  }

  private void move(Machine machine, MachineSet from, MachineSet to, boolean keepsAvailability) {
    Machine next = Mapper.copy(machine, Machine.class);
    next.getMetadata()
        .getOwnerReferences()
        .replaceAll(owner ->
            owner.getUid().equals(from.getMetadata().getUid())
                ? Objects.controllerReference(to)
                : owner);
    TemplateKeys before =
        scope.snapshot().memory(from, SetMemory.class).orElse(SetMemory.NOTHING).handedDown();
    InPlaceChanges.of(to, SetMachines.machine(to, 0), before).applyTo(next);
    Objects.setAnnotation(next, InPlaceMarks.IN_PROGRESS, "");
    Objects.setAnnotation(next, InPlaceMarks.KEEPS_AVAILABILITY, keepsAvailability ? "" : null);
    handingOver.add(name(from));
    scope.effect(
        new Effect.Update(
            next,
            Note.of(
                MachineReason.InPlaceUpdating,
                "moving the Machine from MachineSet %s to MachineSet %s, to update it in place",
                name(from),
                name(to))));
  }

  private static void resize(MachineSet set, int by, Scaling scaling) {
    scaling.replicas().remove(name(set));
    scaling.notes().remove(name(set));
    RolloutPlanner.scale(
        set, replicas(set) + by, scaling.replicas(), scaling.notes(), "rolling out in place");
  }

  /** The extension still works, or the kubelet does not report the new version yet. */
  private static boolean isUnfinished(MachineTraits machine) {
    return machine.updating()
        || MachineReason.Updating.name()
            .equals(Conditions.reason(machine.conditions(), "UpToDate"));
  }

  private int countMissing(MachineSet current) {
    return Deployments.replicas(scope.object()) - replicas(current);
  }

  private Machines machinesOf(MachineSet set) {
    return Machines.of(scope.snapshot()).controlledBy(set);
  }

  private static int change(MachineSet set, Scaling scaling) {
    return scaling.replicas().getOrDefault(name(set), replicas(set)) - replicas(set);
  }

  private static int replicas(MachineSet set) {
    return MachineSetController.desired(set);
  }

  private static boolean hasNode(Machine machine) {
    return machine.getStatus() != null && machine.getStatus().nodeRef != null;
  }

  private static String name(HasMetadata object) {
    return object.getMetadata().getName();
  }
}
