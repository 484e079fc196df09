package io.clusterapi.loop.runtime;

import io.clusterapi.loop.persistence.GoneOwner;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.runtime.round.LoopReason;
import io.clusterapi.loop.runtime.round.PlanningRound;
import io.clusterapi.loop.runtime.round.Unplanned;
import io.clusterapi.loop.runtime.snapshot.ClusterState;
import io.clusterapi.loop.runtime.snapshot.ClusterState.LoadedView;
import io.clusterapi.loop.runtime.snapshot.ClusterStates;
import io.clusterapi.loop.runtime.snapshot.SharedEntries;
import io.clusterapi.loop.runtime.snapshot.WorkingSnapshot;
import io.clusterapi.model.Mapper;
import io.clusterapi.planning.Note;
import io.clusterapi.schemas.Topics;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.avro.specific.SpecificRecord;

/**
 * What to plan after the inputs of a reconciliation were taken into the cluster.
 *
 * @param changes objects, records and observations that may affect planners
 * @param replaced what the changes replaced, as far as it is known
 * @param uids objects whose deadline has come
 * @param everything plan every object
 */
record ReconcileInputs(
    List<Object> changes,
    IdentityHashMap<Object, Object> replaced,
    Set<String> uids,
    boolean everything) {

  /**
   * Takes inputs into the state of a cluster.
   *
   * @param fresh the cluster was just read, so it holds at least what the inputs say
   * @param anew the cluster was read again after a failed try
   */
  static ReconcileInputs take(
      ClusterState state,
      List<Input> inputs,
      boolean fresh,
      boolean anew,
      ClusterStates clusters,
      WorkQueue queue) {
    List<Object> changes = new ArrayList<>();
    IdentityHashMap<Object, Object> replaced = new IdentityHashMap<>();
    Set<String> uids = new LinkedHashSet<>();
    boolean everything = anew;
    for (Input input : inputs) {
      switch (input) {
        case Input.Committed(JournalEntry entry) when !entry.isResource() -> {
          boolean held = fresh || state.wasReadWith(entry);
          if (entry.change() != JournalEntry.Change.REMEMBERED) {
            Input.Viewed viewed = new Input.Viewed(SharedEntries.toState(entry));
            viewed(state, viewed, held, clusters, queue, replaced).ifPresent(changes::add);
          } else if (!held) {
            SharedEntries.remember(state, entry);
          }
        }
        case Input.Committed(JournalEntry entry) -> {
          changes.addAll(taken(state, entry, fresh, clusters, replaced));
          wakeReaders(state, entry, queue);
        }
        case Input.Viewed viewed ->
            viewed(state, viewed, fresh, clusters, queue, replaced).ifPresent(changes::add);
        case Input.SharedChange(Object change) ->
            changes.add(change instanceof JournalEntry entry ? typed(entry) : change);
        case Input.Noticed(String key, Object observation) -> {
          Object before = state.observations(observation.getClass()).get(key);
          keep(replaced, before, observation);
          state.notice(key, observation);
          changes.add(observation);
        }
        case Input.Ended ended -> {
          if (state.operations(ended.operation().intent().ownerUid()).stream()
              .anyMatch(known -> known.id().equals(ended.operation().id()))) {
            state.put(ended.operation());
            changes.add(ended.operation());
          }
        }
        case Input.Due(String uid) -> uids.add(uid);
        case Input.Left left -> uids.addAll(left.objects().uids());
        case Input.Replan _ -> everything = true;
        case Input.Commanded _, Input.Reload _ -> {}
      }
    }
    return new ReconcileInputs(changes, replaced, uids, everything);
  }

  /** An instance that arrives twice has no single earlier state. */
  private static void keep(IdentityHashMap<Object, Object> replaced, Object before, Object now) {
    replaced.put(now, replaced.containsKey(now) ? null : before);
  }

  /**
   * Whether an object comes from another cluster, because its user removed the cluster's label. The
   * inputs do not hold the value that its planner keeps with it, so the cluster has to be read.
   * Without that value the planner would not know the object's network, which would stay in the
   * cloud.
   */
  static boolean bringsFromElsewhere(
      ClusterState state, List<Input> inputs, ClusterStates clusters) {
    for (Input input : inputs) {
      if (input instanceof Input.Committed committed
          && committed.entry().formerCluster() != null
          && committed.entry().clusterKey().equals(state.key())
          && clusters.keeps(committed.entry().resource().kind().type())
          && state.object(committed.entry().resource().uid()).isEmpty()) {
        return true;
      }
    }
    return false;
  }

  private static Optional<Object> viewed(
      ClusterState state,
      Input.Viewed viewed,
      boolean fresh,
      ClusterStates clusters,
      WorkQueue queue,
      IdentityHashMap<Object, Object> replaced) {
    Class<? extends SpecificRecord> record =
        Topics.named(viewed.received().topic()).records().getFirst();
    Object what =
        viewed.received().state() != null
            ? viewed.received().state()
            : new Controller.Gone(
                record.getSimpleName(),
                viewed.received().key().kind(),
                viewed.received().key().name());
    // The object names its owner itself. The cluster may not have been in memory.
    viewed.received().gone().map(GoneOwner::justNow).ifPresent(state::put);
    if (!fresh) {
      LoadedView known =
          state
              .views(record)
              .get(viewed.received().key().kind() + "/" + viewed.received().key().name());
      if (known != null && known.holds(viewed.received())) {
        // The new object stays. Only what its predecessor owned is deleted.
        what = known.state();
        keep(replaced, null, what);
      } else {
        state.take(viewed.received(), record);
        if (known != null
            && viewed.received().state() != null
            && !clusters.isRelevantChange(known.state(), viewed.received().state())) {
          return Optional.empty();
        }
        if (known != null
            && viewed.received().state() != null
            && viewed.received().gone().isEmpty()) {
          keep(replaced, known.state(), what);
        }
      }
    }
    if (state.key().isShared()) {
      queue.wakeReaders(state.key().namespace(), record, viewed.received().key().name(), what);
    }
    return Optional.of(what);
  }

  /** Wakes the clusters that read a shared object, after the change is visible. */
  static void wakeReaders(ClusterState state, JournalEntry entry, WorkQueue queue) {
    if (state.key().isShared() && entry.clusterKey().equals(state.key())) {
      queue.wakeReaders(
          state.key().namespace(), entry.resource().kind().type(), entry.resource().name(), entry);
    }
  }

  private static List<Object> taken(
      ClusterState state,
      JournalEntry entry,
      boolean fresh,
      ClusterStates clusters,
      IdentityHashMap<Object, Object> replaced) {
    String uid = entry.resource().uid();
    boolean kept = clusters.keeps(entry.resource().kind().type());
    if (entry.isDeletion()) {
      state.put(kept ? GoneOwner.justNow(uid) : GoneOwner.withoutDependants(uid));
    }
    if (!kept) {
      return List.of();
    }
    // This arrived while the cluster was read, so the object may have been planned and deleted
    // since.
    if (fresh || state.wasReadWith(entry)) {
      return List.of(typed(entry));
    }
    if (entry.change() == JournalEntry.Change.DELETED || !entry.clusterKey().equals(state.key())) {
      boolean cameBack =
          state.object(uid).map(held -> held.stored().revision() > entry.revision()).orElse(false);
      if (!cameBack) {
        state.remove(entry);
      }
    } else {
      Optional<ClusterState.LoadedObject> before = state.object(uid);
      ClusterState.LoadedObject held =
          state.put(entry.resource(), before.map(ClusterState.LoadedObject::memory).orElse(null));
      if (held.stored().revision() == entry.revision()) {
        before
            .filter(earlier -> earlier.stored().revision() < entry.revision())
            .ifPresent(earlier -> keep(replaced, earlier.typed(), held.typed()));
        return List.of(held.typed());
      }
    }
    return List.of(typed(entry));
  }

  private static HasMetadata typed(JournalEntry entry) {
    return Mapper.fromTree(entry.resource().object(), entry.resource().kind().type());
  }

  /**
   * Stores the objects (Secrets) that operations made. An object of the same name and owner is
   * replaced. They are applied one after the other, so the second of two with one name replaces the
   * first.
   */
  static void giveMade(PlanningRound round, WorkingSnapshot working, List<Input> inputs) {
    for (Input input : inputs) {
      if (input instanceof Input.Ended ended
          && working.isBegun(ended.operation().intent().ownerUid(), ended.operation().id())) {
        Note because =
            new Note(
                LoopReason.OperationSucceeded, "created by operation " + ended.operation().type());
        for (HasMetadata write : ended.writes()) {
          createdOrReplaced(working, write, because)
              .ifPresent(effect -> round.give(List.of(effect)));
        }
      }
    }
  }

  private static Optional<Effect> createdOrReplaced(
      WorkingSnapshot working, HasMetadata write, Note because) {
    Optional<? extends HasMetadata> there =
        working.sharedNamed(write.getClass(), write.getMetadata().getName());
    if (there.isEmpty()) {
      return Optional.of(new Effect.Create(write, because));
    }
    if (!controller(there.get()).equals(controller(write))) {
      // A user created it in the meantime, and no planner has seen both.
      return Optional.empty();
    }
    write.getMetadata().setUid(there.get().getMetadata().getUid());
    return Optional.of(new Effect.Update(write, because));
  }

  /** UID of the controlling owner. */
  private static Optional<String> controller(HasMetadata object) {
    List<OwnerReference> owners = object.getMetadata().getOwnerReferences();
    return owners == null
        ? Optional.empty()
        : owners.stream()
            .filter(owner -> Boolean.TRUE.equals(owner.getController()))
            .map(OwnerReference::getUid)
            .findFirst();
  }

  /** What the last reconciliation left, if nothing else has happened since. */
  static Optional<Unplanned> continued(List<Input> inputs) {
    return inputs.size() == 1 && inputs.getFirst() instanceof Input.Left left
        ? Optional.of(left.objects())
        : Optional.empty();
  }

  static List<Input.Reload> reloads(List<Input> inputs) {
    return inputs.stream()
        .filter(Input.Reload.class::isInstance)
        .map(Input.Reload.class::cast)
        .toList();
  }

  static List<Input.Commanded> commands(List<Input> inputs) {
    List<Input.Commanded> commands = new ArrayList<>();
    Set<String> ids = new HashSet<>();
    for (Input input : inputs) {
      if (input instanceof Input.Commanded command) {
        if (ids.add(command.id())) {
          commands.add(command);
        } else {
          // One batch may hold the same record twice.
          command.answer().complete(null);
        }
      }
    }
    return commands;
  }
}
