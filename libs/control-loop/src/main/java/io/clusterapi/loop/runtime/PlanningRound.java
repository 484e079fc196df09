package io.clusterapi.loop.runtime;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.persistence.Transition;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.runtime.ClusterState.LoadedObject;
import io.clusterapi.loop.runtime.ClusterState.LoadedView;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.planning.Note;
import io.clusterapi.schemas.RecordKey;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.avro.specific.SpecificRecord;
import org.jboss.logging.Logger;

/**
 * Runs the planners that a change affects until nothing changes any more, and collects all changes
 * in one transition: a MachineDeployment, its MachineSet and their Machines are one commit. Pure
 * except for the log.
 */
final class PlanningRound {
  private static final Logger LOG = Logger.getLogger(PlanningRound.class);

  /**
   * The longest chain of reactions among the objects of one cluster. A longer one is a planner that
   * does not settle.
   */
  private static final int MOST_ROUNDS = 25;

  /** When an object is planned again after its planner failed, without a change. */
  private static final Duration RETRY = Duration.ofSeconds(30);

  /**
   * The same after planning that did not settle. It is longer, since each try writes its result.
   */
  private static final Duration RETRY_UNSETTLED = Duration.ofMinutes(5);

  private final ServiceDefinition definition;
  private final Map<Class<?>, Controller<?>> controllers;
  private final WorkingSnapshot snapshot;

  private final Map<String, List<Note>> notes = new HashMap<>();
  private final List<Transition.CommandWrite> commands = new ArrayList<>();
  private final Map<String, Map<String, Object>> watchRequests = new LinkedHashMap<>();
  private final Map<String, Optional<Instant>> wakes = new LinkedHashMap<>();
  private final Map<String, String> retracted = new HashMap<>();
  private final Set<String> changedByOthers = new HashSet<>();
  private final List<Fault> faults = new ArrayList<>();
  private final List<Change> given = new ArrayList<>();

  /**
   * A change and the UID of the object whose plan made it, so that no object is planned again
   * because of itself.
   */
  private record Change(Object what, String cause) {}

  /**
   * Something a planner did wrong.
   *
   * @param kind of the object it planned; empty for a planner of whole clusters
   * @param text for the log
   */
  record Fault(String kind, String text) {}

  PlanningRound(
      ServiceDefinition definition,
      Map<Class<?>, Controller<?>> controllers,
      WorkingSnapshot snapshot) {
    this.definition = definition;
    this.controllers = controllers;
    this.snapshot = snapshot;
  }

  /**
   * Applies effects that no planner requested: those of a command or of an operation's result.
   * Apply each command before the next one is read. The next may concern the object that this one
   * creates, such as a host that was requested and released while its provider was down.
   */
  void give(List<Effect> effects) {
    given.addAll(applyAll(effects, ""));
  }

  /**
   * Plans with the effects that were {@linkplain #give given} before.
   *
   * @param outside changes that no planner of this cluster made
   * @param goneOwners UIDs of objects of other services that are gone
   * @param uids objects to plan in any case
   * @param everything plan every object
   */
  void run(List<Object> outside, List<String> goneOwners, Set<String> uids, boolean everything) {
    List<Change> changes = new ArrayList<>();
    outside.forEach(what -> changes.add(new Change(what, "")));
    changes.addAll(given);
    goneOwners.forEach(uid -> changes.addAll(collectOrphans(uid)));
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
      if (whole || !changes.isEmpty()) {
        // First, because a planner that does not know that an object is orphaned deletes it with
        // its owner.
        changes.addAll(settleDependants());
        for (ClusterPlanner planner : definition.clusterPlanners()) {
          if (whole || changes.stream().anyMatch(one -> planner.isAffectedBy(one.what()))) {
            changes.addAll(plan(planner));
          }
        }
      }
      whole = false;
      dirty.addAll(affected(changes));
      if (round == MOST_ROUNDS && !dirty.isEmpty()) {
        doesNotSettle(changes);
        return;
      }
      changes.clear();
      if (dirty.isEmpty()) {
        return;
      }
      List<String> now = Dependencies.controlledFirst(dirty, snapshot);
      dirty.clear();
      for (String uid : now) {
        snapshot.held(uid).ifPresent(held -> changes.addAll(plan(held)));
      }
    }
  }

  /** Deletes what these owners left behind, and runs no planner. */
  void collect(Set<String> goneOwners) {
    goneOwners.forEach(this::collectOrphans);
  }

  private void doesNotSettle(List<Change> last) {
    faults.add(
        new Fault(
            "",
            "planning does not settle after %d rounds; touched: %s"
                .formatted(MOST_ROUNDS, snapshot.touched().keySet())));
    Set<String> unsettled = new LinkedHashSet<>();
    for (Change change : last) {
      if (!change.cause().isEmpty()) {
        unsettled.add(change.cause());
      } else if (change.what() instanceof HasMetadata object) {
        unsettled.add(object.getMetadata().getUid());
      }
    }
    for (String uid : unsettled) {
      snapshot
          .held(uid)
          .ifPresent(
              held -> {
                showFailure(held, "planning does not settle: each round changes the plan again");
                wakes.put(uid, Optional.of(snapshot.now().plus(RETRY_UNSETTLED)));
              });
    }
  }

  /** The faults of planners. The rest of the plan stands. */
  List<Fault> faults() {
    return faults;
  }

  Map<String, Map<String, Object>> watchRequests() {
    return watchRequests;
  }

  Map<String, Optional<Instant>> wakes() {
    return wakes;
  }

  /** Everything to write. */
  Transition transition(List<String> inbox) {
    return writes(uid -> false).transition(inbox);
  }

  /**
   * What to write at once and what to write later.
   *
   * @param mayWait whether a change may be written later, by the UID of its object; for the records
   *     of the cluster by {@link #ofCluster}
   */
  RoundWrites writes(Predicate<String> mayWait) {
    return new RoundWrites(
        snapshot,
        notes,
        commands,
        retracted,
        // A change with a reason is written at once: the reason is not kept for later.
        uid -> !changedByOthers.contains(uid) && !isExplained(uid) && mayWait.test(uid),
        new ChangeSignificance(definition.published()));
  }

  /** The key of a cluster's records where others have the UID of an object. */
  static String ofCluster(ClusterKey key) {
    return "cluster " + key;
  }

  private List<Change> plan(ClusterPlanner planner) {
    try {
      return applyAll(planner.plan(snapshot), "");
    } catch (RuntimeException e) {
      fault("", planner.getClass().getSimpleName(), snapshot.key().toString(), e);
      wakes.put(ofCluster(snapshot.key()), Optional.of(snapshot.now().plus(RETRY)));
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
        .map(
            first ->
                snapshot.objects().stream()
                    .filter(held -> held.stored().kind().type() == first.type())
                    .toList())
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
        ("%s cannot plan this object: %s. Check the fields that were changed or left out last; the"
                + " log of %s has the details. The service will try again.")
            .formatted(definition.name(), cause, definition.name());
    Optional<ObjectNode> committed =
        Optional.ofNullable(snapshot.touched().get(uid))
            .map(WorkingSnapshot.ObjectChange::before)
            .or(() -> Optional.of(held))
            .map(before -> before.stored().object());
    return FailureCondition.on(kind, held.stored().object(), committed, message, snapshot.now())
        .flatMap(shown -> snapshot.update(Mapper.fromTree(shown, kind.type())))
        .map(
            changed -> {
              note(uid, List.of(new Note(LoopReason.InternalError, message)));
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
    ResourcePlan<T> plan;
    try {
      T copy = Mapper.fromTree(FailureCondition.without(held.stored().object()), controller.type());
      plan = controller.plan(copy, snapshot);
    } catch (RuntimeException e) {
      fault(
          held.stored().kind().kind(),
          controller.getClass().getSimpleName(),
          held.stored().kind().kind()
              + " "
              + held.stored().namespace()
              + "/"
              + held.stored().name(),
          e);
      wakes.put(uid, Optional.of(snapshot.now().plus(RETRY)));
      return showFailure(held, FailureCondition.cause(e));
    }
    List<Change> changes = new ArrayList<>();
    watchRequests.put(uid, new LinkedHashMap<>());
    int faultsBefore = faults.size();
    for (Effect effect : plan.effects()) {
      changes.addAll(apply(effect, uid));
    }
    snapshot
        .update(plan.next())
        .ifPresent(
            changed -> {
              note(uid, plan.notes());
              // An object that changed its own spec (an endpoint, a providerID) is planned once
              // more. Otherwise its observedGeneration would lag until the next change.
              boolean grew =
                  !held.typed()
                      .getMetadata()
                      .getGeneration()
                      .equals(changed.getMetadata().getGeneration());
              changes.add(new Change(changed, grew ? "" : uid));
              changes.addAll(collectOrphans(uid));
            });
    Optional<LoadedObject> left = snapshot.held(uid);
    left.ifPresent(there -> wakes.put(uid, plan.wakeAt()));
    if (faults.size() > faultsBefore) {
      left.ifPresent(
          there -> changes.addAll(showFailure(there, "a part of its plan cannot be carried out")));
    }
    return changes;
  }

  private void fault(String kind, String planner, String object, RuntimeException e) {
    faults.add(new Fault(kind, planner + " failed on " + object + ": " + e));
    LOG.errorf(e, "%s failed on %s; the rest of the plan stands", planner, object);
  }

  private List<Change> applyAll(List<Effect> effects, String cause) {
    List<Change> changes = new ArrayList<>();
    effects.forEach(effect -> changes.addAll(apply(effect, cause)));
    return changes;
  }

  /**
   * Applies one effect. An effect that cannot be applied (an unknown kind, an object without a
   * name) is a fault of its planner and must not block the rest of the cluster.
   */
  private List<Change> apply(Effect effect, String cause) {
    try {
      return applied(effect, cause);
    } catch (RuntimeException e) {
      fault("", effect.getClass().getSimpleName() + " effect", snapshot.key().toString(), e);
      return List.of();
    }
  }

  private List<Change> applied(Effect effect, String cause) {
    if (effect instanceof Effect.Create create) {
      return changed(snapshot.create(create.resource()), create.because(), cause);
    }
    if (effect instanceof Effect.Update update) {
      return changed(snapshot.update(update.resource()), update.because(), cause);
    }
    if (effect instanceof Effect.Delete delete) {
      String uid = delete.resource().getMetadata().getUid();
      // An object that deletes itself is planned once more, as one that is being deleted.
      return changed(snapshot.delete(uid), delete.because(), uid.equals(cause) ? "" : cause);
    }
    if (effect instanceof Effect.Send send) {
      command(send);
    } else if (effect instanceof Effect.Publish publish) {
      return publish(publish, cause);
    } else if (effect instanceof Effect.Retract retract) {
      return retract(retract, cause);
    } else if (effect instanceof Effect.Begin begin) {
      begin(begin);
    } else if (effect instanceof Effect.Forget forget) {
      snapshot.forget(forget.operationId());
    } else if (effect instanceof Effect.Remember remember) {
      String uid = remember.owner().getMetadata().getUid();
      if (snapshot.remember(uid, remember.memory()) && !uid.equals(cause)) {
        return List.of(new Change(remember.owner(), cause));
      }
    } else if (effect instanceof Effect.Observe observe) {
      watchRequests
          .computeIfAbsent(observe.ownerUid(), uid -> new LinkedHashMap<>())
          .put(observe.what(), observe.watchRequest());
    }
    return List.of();
  }

  private List<Change> changed(Optional<HasMetadata> change, Note because, String cause) {
    if (change.isEmpty()) {
      return List.of();
    }
    String uid = change.get().getMetadata().getUid();
    changedByOthers.add(uid);
    note(uid, List.of(because));
    List<Change> changes = new ArrayList<>();
    changes.add(new Change(change.get(), cause));
    changes.addAll(collectOrphans(uid));
    return changes;
  }

  private boolean isExplained(String uid) {
    return !notes.getOrDefault(uid, List.of()).isEmpty();
  }

  private void note(String uid, List<Note> because) {
    notes.computeIfAbsent(uid, id -> new ArrayList<>()).addAll(because);
  }

  private List<Change> settleDependants() {
    List<Change> changes = new ArrayList<>();
    for (int round = 0; round < MOST_ROUNDS; round++) {
      List<Change> more = new ArrayList<>();
      for (Dependants.Step step : Dependants.steps(snapshot)) {
        Optional<HasMetadata> change =
            step.action() == Dependants.Action.DELETE
                ? snapshot.delete(step.object().getMetadata().getUid())
                : snapshot.update(step.object());
        more.addAll(changed(change, step.because(), ""));
      }
      if (more.isEmpty()) {
        break;
      }
      // A dependant may be gone at once, and its owner no longer has to wait for it.
      changes.addAll(more);
    }
    return changes;
  }

  /** Deletes objects whose only owner is gone, as Kubernetes' garbage collector does. */
  private List<Change> collectOrphans(String uid) {
    if (snapshot.held(uid).isPresent()) {
      return List.of();
    }
    watchRequests.put(uid, new LinkedHashMap<>());
    wakes.put(uid, Optional.empty());
    // No planner is left to read their outcome, and each start of the service would begin them
    // again.
    snapshot.operations(uid).forEach(operation -> snapshot.forget(operation.id()));
    List<Change> changes = new ArrayList<>();
    for (LoadedObject held : snapshot.ownedBy(uid)) {
      List<OwnerReference> others =
          held.typed().getMetadata().getOwnerReferences().stream()
              .filter(owner -> !owner.getUid().equals(uid))
              .toList();
      if (others.isEmpty()) {
        changes.addAll(
            changed(
                snapshot.delete(held.stored().uid()),
                new Note(LoopReason.OwnerGone, "its owner is gone"),
                ""));
      }
    }
    return changes;
  }

  private void command(Effect.Send send) {
    SpecificRecord command = send.command();
    Object id = command.get(command.getSchema().getField("id").pos());
    Object name = command.get(command.getSchema().getField("name").pos());
    if (commands.stream().noneMatch(earlier -> earlier.id().equals(id.toString()))) {
      commands.add(
          new Transition.CommandWrite(
              send.topic(),
              new RecordKey(
                  snapshot.namespace(),
                  snapshot.cluster(),
                  command.getSchema().getName(),
                  name.toString()),
              id.toString(),
              command));
    }
  }

  private List<Change> publish(Effect.Publish publish, String cause) {
    Meta meta = (Meta) publish.state().get(0);
    Optional<LoadedView> before =
        snapshot.seen(publish.state().getClass(), meta.getKind(), meta.getName());
    if (before.isPresent() && PublishedState.same(before.get().state(), publish.state())) {
      return List.of();
    }
    snapshot.publish(
        new LoadedView(publish.topic(), meta.getKind(), meta.getName(), 0, publish.state()));
    return List.of(new Change(publish.state(), cause));
  }

  private List<Change> retract(Effect.Retract retract, String cause) {
    if (snapshot.seen(retract.record(), retract.kind(), retract.name()).isEmpty()) {
      return List.of();
    }
    String id = retract.kind() + "/" + retract.name();
    retracted.put(retract.record().getName() + " " + id, retract.topic());
    snapshot.retract(retract.record(), id);
    return List.of(
        new Change(
            new Controller.Gone(retract.record().getSimpleName(), retract.kind(), retract.name()),
            cause));
  }

  private void begin(Effect.Begin begin) {
    if (!snapshot.isBegun(begin.operation().ownerUid(), begin.operation().id())) {
      snapshot.begin(
          new OperationState(
              begin.operation(),
              OperationState.Phase.RUNNING,
              0,
              Optional.empty(),
              Optional.empty(),
              Optional.empty()));
      note(begin.operation().ownerUid(), List.of(begin.because()));
    }
  }

  private Set<String> affected(List<Change> changes) {
    Set<String> uids = new LinkedHashSet<>();
    if (changes.isEmpty()) {
      return uids;
    }
    for (LoadedObject held : snapshot.objects()) {
      Controller<?> controller = controllers.get(held.stored().kind().type());
      if (controller != null
          && changes.stream()
              .anyMatch(
                  one ->
                      !one.cause().equals(held.stored().uid())
                          && Dependencies.isAffectedBy(controller, held, one.what()))) {
        uids.add(held.stored().uid());
      }
    }
    return uids;
  }
}
