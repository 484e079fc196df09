package io.clusterapi.loop.runtime.round;

import io.clusterapi.events.Meta;
import io.clusterapi.loop.persistence.GoneOwner;
import io.clusterapi.loop.persistence.Transition;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.RecordMessages;
import io.clusterapi.loop.runtime.round.DeletionVerdict.Origin;
import io.clusterapi.loop.runtime.snapshot.ClusterState.LoadedObject;
import io.clusterapi.loop.runtime.snapshot.ClusterState.LoadedView;
import io.clusterapi.loop.runtime.snapshot.PublishedState;
import io.clusterapi.loop.runtime.snapshot.WorkingSnapshot;
import io.clusterapi.planning.Note;
import io.clusterapi.schemas.RecordKey;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.avro.specific.SpecificRecord;

/**
 * Applies the effects of a {@link PlanningRound} to its snapshot, and collects the notes, commands,
 * watch requests and deadlines that go with them.
 */
final class RoundEffects {
  private final WorkingSnapshot snapshot;
  private final RoundFaults faults;

  private final Map<String, List<Note>> notes = new HashMap<>();
  private final List<Transition.CommandWrite> commands = new ArrayList<>();
  private final Set<String> commandIds = new HashSet<>();
  private final Map<String, Map<String, Object>> watchRequests = new LinkedHashMap<>();
  private final Map<String, Optional<Instant>> wakes = new LinkedHashMap<>();
  private final Map<String, String> retracted = new HashMap<>();
  private final Set<String> changedByOthers = new HashSet<>();

  /**
   * A change and the UID of the object whose plan made it, so that no object is planned again
   * because of itself.
   *
   * @param before what a modification replaced; null for other changes, and if it is unknown
   */
  record Change(Object subject, String cause, Object before) {
    Change(Object subject, String cause) {
      this(subject, cause, null);
    }
  }

  RoundEffects(WorkingSnapshot snapshot, RoundFaults faults) {
    this.snapshot = snapshot;
    this.faults = faults;
  }

  Map<String, Map<String, Object>> watchRequests() {
    return watchRequests;
  }

  /** Withdraws the watch requests of an object. Its next plan names those that it still needs. */
  void clearWatchRequests(String uid) {
    watchRequests.put(uid, new LinkedHashMap<>());
  }

  Map<String, Optional<Instant>> wakes() {
    return wakes;
  }

  /** Sets the deadline of an object; an empty time removes it. */
  void wakeAt(String uid, Optional<Instant> time) {
    wakes.put(uid, time);
  }

  /** See {@link PlanningRound#writes}. */
  RoundWrites writes(Predicate<String> mayWait, ChangeSignificance significance) {
    return new RoundWrites(
        snapshot,
        notes,
        commands,
        retracted,
        // A change with a reason is written at once: the reason is not kept for later.
        uid -> !changedByOthers.contains(uid) && !isExplained(uid) && mayWait.test(uid),
        significance);
  }

  List<Change> applyAll(List<Effect> effects, String cause) {
    List<Change> changes = new ArrayList<>();
    effects.forEach(effect -> changes.addAll(apply(effect, cause)));
    return changes;
  }

  /**
   * Applies one effect. An effect that cannot be applied (an unknown kind, an object without a
   * name) is a fault of its planner and must not block the rest of the cluster.
   */
  List<Change> apply(Effect effect, String cause) {
    try {
      return carryOut(effect, cause);
    } catch (RuntimeException e) {
      faults.addFailure(
          "", effect.getClass().getSimpleName() + " effect", snapshot.key().toString(), e);
      return List.of();
    }
  }

  private List<Change> carryOut(Effect effect, String cause) {
    return switch (effect) {
      case Effect.Create create ->
          recordChange(snapshot.create(create.resource()), create.because(), cause);
      case Effect.Update update -> {
        Optional<LoadedObject> before = snapshot.held(update.resource().getMetadata().getUid());
        yield recordChange(before, snapshot.update(update.resource()), update.because(), cause);
      }
      case Effect.Delete delete -> {
        String uid = delete.resource().getMetadata().getUid();
        // An object that deletes itself is planned once more, as one that is being deleted.
        yield delete(uid, Origin.PLANNER, delete.because(), uid.equals(cause) ? "" : cause);
      }
      case Effect.Send send -> {
        send(send);
        yield List.of();
      }
      case Effect.Publish publish -> publish(publish, cause);
      case Effect.Retract retract -> retract(retract, cause);
      case Effect.Begin begin -> {
        begin(begin);
        yield List.of();
      }
      case Effect.Forget(String operationId) -> {
        snapshot.forget(operationId);
        yield List.of();
      }
      case Effect.Remember(HasMetadata owner, Object memory) -> {
        String uid = owner.getMetadata().getUid();
        yield snapshot.remember(uid, memory) && !uid.equals(cause)
            ? List.of(new Change(owner, cause))
            : List.of();
      }
      case Effect.DropRemains(String uid) -> {
        snapshot.droppedRemains().add(uid);
        yield List.of();
      }
      case Effect.Observe(String ownerUid, String what, Object watchRequest) -> {
        watchRequests.computeIfAbsent(ownerUid, _ -> new LinkedHashMap<>()).put(what, watchRequest);
        yield List.of();
      }
    };
  }

  /** The only place in which a round deletes an object. */
  private List<Change> delete(String uid, Origin origin, Note because, String cause) {
    Optional<LoadedObject> held = snapshot.held(uid);
    if (held.isEmpty()) {
      return List.of();
    }
    DeletionVerdict verdict = DeletionVerdict.of(held.get().stored(), origin, snapshot);
    List<Change> changes = new ArrayList<>();
    verdict.update().ifPresent(update -> changes.addAll(carryOut(update, cause)));
    if (verdict.deletes()) {
      changes.addAll(recordChange(snapshot.delete(uid), because, cause));
    }
    return Collections.unmodifiableList(changes);
  }

  private List<Change> recordChange(Optional<HasMetadata> change, Note because, String cause) {
    return recordChange(Optional.empty(), change, because, cause);
  }

  private List<Change> recordChange(
      Optional<LoadedObject> before, Optional<HasMetadata> change, Note because, String cause) {
    if (change.isEmpty()) {
      return List.of();
    }
    String uid = change.get().getMetadata().getUid();
    changedByOthers.add(uid);
    note(uid, List.of(because));
    List<Change> changes = new ArrayList<>();
    changes.add(modification(before, change.get(), cause));
    changes.addAll(collectOrphans(uid));
    return Collections.unmodifiableList(changes);
  }

  /** The change of an object. It has no earlier state if the object is gone or has moved. */
  Change modification(Optional<LoadedObject> before, HasMetadata now, String cause) {
    Optional<String> cluster =
        snapshot.held(now.getMetadata().getUid()).map(held -> held.stored().cluster());
    return new Change(
        now,
        cause,
        before
            .filter(held -> cluster.equals(Optional.of(held.stored().cluster())))
            .map(LoadedObject::typed)
            .orElse(null));
  }

  private boolean isExplained(String uid) {
    return !notes.getOrDefault(uid, List.of()).isEmpty();
  }

  /** Records why an object changed. */
  void note(String uid, List<Note> because) {
    notes.computeIfAbsent(uid, _ -> new ArrayList<>()).addAll(because);
  }

  /** Orphans or deletes the dependants of owners that are being deleted. */
  List<Change> settleDependants() {
    List<Change> changes = new ArrayList<>();
    for (int round = 0; round < PlanningRound.MOST_ROUNDS; round++) {
      List<Change> more = new ArrayList<>();
      for (Dependants.Step step : Dependants.steps(snapshot)) {
        String uid = step.object().getMetadata().getUid();
        more.addAll(
            step.action() == Dependants.Action.DELETE
                ? delete(uid, Origin.GARBAGE_COLLECTION, step.because(), "")
                : recordChange(snapshot.update(step.object()), step.because(), ""));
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
  List<Change> collectOrphans(String uid) {
    return collectOrphans(GoneOwner.justNow(uid));
  }

  List<Change> collectOrphans(GoneOwner gone) {
    String uid = gone.uid();
    if (snapshot.held(uid).isPresent()) {
      return List.of();
    }
    clearWatchRequests(uid);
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
      if (others.isEmpty() && gone.takes(held.typed())) {
        changes.addAll(
            delete(
                held.stored().uid(),
                Origin.GARBAGE_COLLECTION,
                new Note(LoopReason.OwnerGone, "its owner no longer exists"),
                ""));
      }
    }
    return Collections.unmodifiableList(changes);
  }

  private void send(Effect.Send send) {
    SpecificRecord command = RecordMessages.redact(send.command());
    Object id = command.get(command.getSchema().getField("id").pos());
    Object name = command.get(command.getSchema().getField("name").pos());
    if (commandIds.add(id.toString())) {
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
    SpecificRecord state = RecordMessages.redact(publish.state());
    if (before.isPresent() && PublishedState.same(before.get().state(), state)) {
      return List.of();
    }
    snapshot.publish(new LoadedView(publish.topic(), meta.getKind(), meta.getName(), 0, state));
    return List.of(new Change(state, cause, before.map(LoadedView::state).orElse(null)));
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
}
