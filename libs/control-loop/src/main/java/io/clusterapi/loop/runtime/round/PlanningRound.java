package io.clusterapi.loop.runtime.round;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.persistence.GoneOwner;
import io.clusterapi.loop.persistence.Transition;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.runtime.round.RoundEffects.Change;
import io.clusterapi.loop.runtime.snapshot.ClusterState.LoadedObject;
import io.clusterapi.loop.runtime.snapshot.WorkingSnapshot;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.feature.Features;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Runs the planners that a change affects until nothing changes any more, and collects all changes
 * in one transition: a MachineDeployment, its MachineSet and their Machines are one commit. Pure
 * except for the log.
 */
public final class PlanningRound {
  /**
   * The longest chain of reactions among the objects of one cluster. A longer one is a planner that
   * does not settle.
   */
  static final int MOST_ROUNDS = 25;

  /** When an object is planned again after its planner failed, without a change. */
  private static final Duration RETRY = Duration.ofSeconds(30);

  /**
   * The same after planning that did not settle. It is longer, since each try writes its result.
   */
  private static final Duration RETRY_UNSETTLED = Duration.ofMinutes(5);

  private final ServiceDefinition definition;
  private final Map<Class<?>, Controller<?>> controllers;
  private final WorkingSnapshot snapshot;
  private final RoundFaults faults = new RoundFaults();
  private final RoundEffects effects;
  private final FeatureGate gate;
  private final SizeCondition sizes;
  private final List<Change> given = new ArrayList<>();
  private int plans;

  private int mostObjects = Integer.MAX_VALUE;
  private Optional<Unplanned> continued = Optional.empty();
  private boolean full;
  private Optional<String> split = Optional.empty();
  private Optional<Unplanned> unplanned = Optional.empty();

  public PlanningRound(
      ServiceDefinition definition,
      Map<Class<?>, Controller<?>> controllers,
      WorkingSnapshot snapshot) {
    this(definition, controllers, snapshot, Features.BUILT_IN);
  }

  public PlanningRound(
      ServiceDefinition definition,
      Map<Class<?>, Controller<?>> controllers,
      WorkingSnapshot snapshot,
      Features features) {
    this.gate = new FeatureGate(features, snapshot.featureLevel());
    this.sizes = new SizeCondition(definition);
    this.definition = definition;
    this.controllers = controllers;
    this.snapshot = snapshot;
    this.effects = new RoundEffects(snapshot, faults);
  }

  /**
   * Ends planning after a round that has more objects than this, and after a plan that was {@link
   * Controller#maySplitPlans split} at this size. The other objects are {@link #unplanned}.
   *
   * @param left what the last reconciliation left, if nothing else has happened since
   */
  public PlanningRound limitTo(int most, Optional<Unplanned> left) {
    mostObjects = most;
    continued = left;
    return this;
  }

  /** The objects that the next reconciliation has to plan. */
  public Optional<Unplanned> unplanned() {
    return unplanned;
  }

  /**
   * Applies effects that no planner requested: those of a command or of an operation's result.
   * Apply each command before the next one is read. The next may concern the object that this one
   * creates, such as a host that was requested and released while its provider was down.
   */
  public void give(List<Effect> requested) {
    given.addAll(effects.applyAll(requested, ""));
  }

  /**
   * Plans with the effects that were {@linkplain #give given} before.
   *
   * @param outside changes that no planner of this cluster made
   * @param uids objects to plan in any case
   * @param everything plan every object
   */
  public void run(List<Object> outside, Set<String> uids, boolean everything) {
    run(outside, new IdentityHashMap<>(), uids, everything);
  }

  /**
   * As {@link #run(List, Set, boolean)}.
   *
   * @param replaced what the outside changes replaced, as far as it is known
   */
  public void run(
      List<Object> outside,
      IdentityHashMap<Object, Object> replaced,
      Set<String> uids,
      boolean everything) {
    List<Change> changes = new ArrayList<>();
    outside.forEach(subject -> changes.add(new Change(subject, "", replaced.get(subject))));
    changes.addAll(given);
    Set<String> dirty = new LinkedHashSet<>(uids);
    if (everything) {
      snapshot.objects().forEach(held -> dirty.add(held.stored().uid()));
    }
    boolean whole = everything || dirty.remove(ofCluster(snapshot.key()));
    if (whole) {
      // Their condition may be about a cluster planner that works again.
      clusterObjects().stream()
          .filter(held -> FailureCondition.isOn(held.stored().object()))
          .forEach(held -> dirty.add(held.stored().uid()));
    }
    for (int round = 0; round <= MOST_ROUNDS; round++) {
      if (round == 0 || !changes.isEmpty()) {
        // First, or a planner would delete the orphans with their owner. A cluster that was just
        // read may show a deletion before its input arrives.
        changes.addAll(effects.settleDependants());
        changes.addAll(
            effects.applyAll(OwnerVersions.renew(snapshot, everything && round == 0, changes), ""));
        for (ClusterPlanner planner : definition.clusterPlanners()) {
          if (whole
              || changes.stream().anyMatch(change -> planner.isAffectedBy(change.subject()))) {
            changes.addAll(plan(planner));
          }
        }
      }
      whole = false;
      dirty.addAll(Dependencies.findAffected(changes, definition.controllers(), snapshot));
      if (full) {
        split.ifPresent(dirty::add);
        leave(dirty, changes);
        return;
      }
      if (round == MOST_ROUNDS && !dirty.isEmpty()) {
        reportUnsettled(changes);
        return;
      }
      changes.clear();
      if (dirty.isEmpty()) {
        return;
      }
      List<String> now = Dependencies.controlledFirst(dirty, snapshot);
      dirty.clear();
      int done = 0;
      for (String uid : now) {
        // Owners come last, so they wait for the reconciliation that plans the last of their
        // objects.
        full |= done++ == mostObjects;
        if (full) {
          dirty.add(uid);
        } else {
          snapshot.held(uid).ifPresent(held -> changes.addAll(plan(held)));
        }
      }
    }
  }

  private void leave(Set<String> dirty, List<Change> last) {
    int turnsLeft =
        continued
            .map(left -> left.turnsLeft() - 1)
            .orElseGet(() -> MOST_ROUNDS * (snapshot.objects().size() / mostObjects + 1));
    if (turnsLeft > 0) {
      unplanned = Optional.of(new Unplanned(List.copyOf(dirty), turnsLeft));
    } else {
      reportUnsettled(last);
    }
  }

  /** Deletes the objects that these owners left behind. Call it before {@link #run}. */
  public void collect(Collection<GoneOwner> goneOwners) {
    goneOwners.forEach(owner -> given.addAll(effects.collectOrphans(owner)));
  }

  private void reportUnsettled(List<Change> last) {
    faults.add(
        ("reconciliation does not converge: objects were still changing after %d rounds."
                + " The changed objects are %s")
            .formatted(MOST_ROUNDS, snapshot.touched().keySet()));
    Set<String> unsettled = new LinkedHashSet<>();
    for (Change change : last) {
      if (!change.cause().isEmpty()) {
        unsettled.add(change.cause());
      } else if (change.subject() instanceof HasMetadata object) {
        unsettled.add(object.getMetadata().getUid());
      }
    }
    for (String uid : unsettled) {
      snapshot
          .held(uid)
          .ifPresent(held -> {
            showFailure(
                held,
                "reconciliation does not converge: the controller computes different changes on each attempt");
            effects.wakeAt(uid, Optional.of(snapshot.now().plus(RETRY_UNSETTLED)));
          });
    }
  }

  /** The faults of planners. The rest of the plan stands. */
  public List<RoundFaults.Fault> faults() {
    return faults.all();
  }

  public Map<String, Map<String, Object>> watchRequests() {
    return effects.watchRequests();
  }

  public Map<String, Optional<Instant>> wakes() {
    return effects.wakes();
  }

  /** Everything to write. */
  public Transition transition(List<String> inbox) {
    return writes(_ -> false).transition(inbox);
  }

  /**
   * What to write at once and what to write later.
   *
   * @param mayWait whether a change may be written later, by the UID of its object; for the records
   *     of the cluster by {@link #ofCluster}
   */
  public RoundWrites writes(Predicate<String> mayWait) {
    return effects.writes(mayWait, new ChangeSignificance(definition.published()));
  }

  /** The key of a cluster's records where others have the UID of an object. */
  public static String ofCluster(ClusterKey key) {
    return "cluster " + key;
  }

  /** How many times a planner has run. */
  public int plans() {
    return plans;
  }

  private List<Change> plan(ClusterPlanner planner) {
    plans++;
    try {
      List<Effect> planned = planner.plan(snapshot);
      gate.check(planned, snapshot);
      return effects.applyAll(planned, "");
    } catch (RuntimeException e) {
      faults.addFailure("", planner.getClass().getSimpleName(), snapshot.key().toString(), e);
      effects.wakeAt(ofCluster(snapshot.key()), Optional.of(snapshot.now().plus(RETRY)));
      List<Change> changes = new ArrayList<>();
      clusterObjects()
          .forEach(held -> changes.addAll(showFailure(held, FailureCondition.cause(e))));
      return changes;
    }
  }

  /**
   * The objects that represent the cluster in this service: those of the kind that the service
   * names first.
   */
  private List<LoadedObject> clusterObjects() {
    return definition.controllers().stream()
        .findFirst()
        .map(first -> snapshot.own().all(first.type()))
        .orElse(List.of());
  }

  /**
   * Shows in a condition and an Event that an object could not be planned. The change counts as the
   * object's own, so that it does not cause another plan.
   */
  private List<Change> showFailure(LoadedObject held, String cause) {
    String uid = held.stored().uid();
    Kind kind = held.stored().kind();
    String message =
        ("%s cannot reconcile this object: %s."
                + " Check the fields that were most recently changed or removed. The service will try again.")
            .formatted(definition.name(), cause);
    Optional<ObjectNode> committed =
        Optional.ofNullable(snapshot.touched().get(uid))
            .map(WorkingSnapshot.ObjectChange::before)
            .or(() -> Optional.of(held))
            .map(before -> before.stored().object());
    return FailureCondition.on(kind, held.stored().object(), committed, message, snapshot.now())
        .flatMap(shown -> snapshot.update(Mapper.fromTree(shown, kind.type())))
        .map(changed -> {
          effects.note(uid, List.of(new Note(LoopReason.InternalError, message)));
          return List.of(new Change(changed, uid));
        })
        .orElse(List.of());
  }

  private List<Change> plan(LoadedObject held) {
    Controller<?> controller = controllers.get(held.stored().kind().type());
    return controller == null ? List.of() : plan(controller, held);
  }

  private <T extends HasMetadata> List<Change> plan(Controller<T> controller, LoadedObject held) {
    String uid = held.stored().uid();
    plans++;
    ObjectNode stored = held.stored().object();
    ResourcePlan<T> plan;
    SizeCondition.Checked next;
    try {
      T copy =
          Mapper.fromTree(
              SizeCondition.without(FailureCondition.without(stored)), controller.type());
      plan = controller.plan(copy, snapshot);
      gate.check(plan.next(), snapshot);
      gate.check(plan.effects(), snapshot);
      next = sizes.check(held.stored().kind(), stored, plan, snapshot.now());
    } catch (RuntimeException e) {
      faults.addFailure(
          held.stored().kind().kind(),
          controller.getClass().getSimpleName(),
          held.stored().kind().kind()
              + " "
              + held.stored().namespace()
              + "/"
              + held.stored().name(),
          e);
      effects.wakeAt(uid, Optional.of(snapshot.now().plus(RETRY)));
      return showFailure(held, FailureCondition.cause(e));
    }
    List<Change> changes = new ArrayList<>();
    int faultsBefore = faults.all().size();
    int applied = controller.maySplitPlans() ? applyFirst(plan.effects(), uid, changes) : 0;
    if (split.isPresent()) {
      return changes;
    }
    effects.clearWatchRequests(uid);
    changes.addAll(effects.applyAll(plan.effects().subList(applied, plan.effects().size()), uid));
    snapshot
        .update(next.object())
        .ifPresent(changed -> {
          effects.note(uid, next.notes());
          // An object that changed its own spec (an endpoint, a providerID) is planned once
          // more. Otherwise its observedGeneration would lag until the next change.
          boolean grew =
              !held.typed()
                  .getMetadata()
                  .getGeneration()
                  .equals(changed.getMetadata().getGeneration());
          // So is one that has become large, since its records have not been measured.
          grew |=
              snapshot
                  .held(uid)
                  .filter(now -> SizeCondition.hasBecomeLarge(stored, now.stored().object()))
                  .isPresent();
          changes.add(effects.modification(Optional.of(held), changed, grew ? "" : uid));
          changes.addAll(effects.collectOrphans(uid));
        });
    Optional<LoadedObject> left = snapshot.held(uid);
    left.ifPresent(_ -> effects.wakeAt(uid, plan.wakeAt()));
    if (faults.all().size() > faultsBefore) {
      left.ifPresent(there ->
          changes.addAll(
              showFailure(
                  there,
                  "some of the changes that the controller computed for this object cannot be applied")));
    }
    return changes;
  }

  /**
   * Applies the updates and deletions with which a plan begins, and splits the plan if they change
   * too many objects. Answers the number of applied effects.
   */
  private int applyFirst(List<Effect> planned, String cause, List<Change> changes) {
    Set<String> changed = new HashSet<>();
    for (int i = 0; i < planned.size(); i++) {
      Optional<String> target = findTarget(planned.get(i));
      if (target.isEmpty()) {
        return i;
      }
      if (changed.size() >= mostObjects && !changed.contains(target.get())) {
        full = true;
        split = Optional.of(cause);
        return i;
      }
      if (changes.addAll(effects.apply(planned.get(i), cause))) {
        changed.add(target.get());
      }
    }
    return planned.size();
  }

  /** The UID of the object that an effect updates or deletes. */
  private static Optional<String> findTarget(Effect effect) {
    return switch (effect) {
      case Effect.Update update -> Optional.ofNullable(update.resource().getMetadata().getUid());
      case Effect.Delete delete -> Optional.ofNullable(delete.resource().getMetadata().getUid());
      case Effect.Create _,
          Effect.Send _,
          Effect.Publish _,
          Effect.Retract _,
          Effect.Begin _,
          Effect.Forget _,
          Effect.Remember _,
          Effect.DropRemains _,
          Effect.Observe _ ->
          Optional.empty();
    };
  }
}
