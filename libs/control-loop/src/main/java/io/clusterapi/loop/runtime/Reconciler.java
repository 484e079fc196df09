package io.clusterapi.loop.runtime;

import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.persistence.Commits;
import io.clusterapi.loop.persistence.FeatureLevel;
import io.clusterapi.loop.persistence.Fence;
import io.clusterapi.loop.persistence.GoneOwner;
import io.clusterapi.loop.persistence.Inbox;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.Refusals;
import io.clusterapi.loop.persistence.ResourceStore;
import io.clusterapi.loop.persistence.Transition;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.runtime.round.PlanningRound;
import io.clusterapi.loop.runtime.round.RoundWrites;
import io.clusterapi.loop.runtime.snapshot.ClusterState;
import io.clusterapi.loop.runtime.snapshot.ClusterStates;
import io.clusterapi.loop.runtime.snapshot.SharedReaders;
import io.clusterapi.loop.runtime.snapshot.WorkingSnapshot;
import io.clusterapi.loop.trace.Traces;
import io.clusterapi.schemas.Topics;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.arc.All;
import io.quarkus.runtime.Startup;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.interceptor.Interceptor;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/**
 * Reconciles one cluster: takes the inputs, plans to a fixed point, commits, and starts the
 * effects. After a conflict it reads and plans the cluster again. While the database is down the
 * reconciliation waits for it, so that no input is lost.
 */
@ApplicationScoped
@Startup(Interceptor.Priority.PLATFORM_AFTER)
class Reconciler {
  private static final Logger LOG = Logger.getLogger(Reconciler.class);
  private static final Duration PAUSE = Duration.ofMillis(300);
  private static final Duration PAUSE_OF_STUCK = Duration.ofSeconds(5);
  private static final int MOST_CONFLICTS = 8;

  /** Bounds a transition, and the time for which a large cluster holds a thread. */
  private static final int MOST_OBJECTS_IN_A_ROUND = 250;

  private final ServiceDefinition definition;
  private final Map<Class<?>, Controller<?>> controllers = new HashMap<>();
  private final ClusterStates clusters;
  private final SharedReaders readers;
  private final Commits commits;
  private final Inbox inbox;
  private final Fence fence;
  private final OperationRunner operations;
  private final Wakes wakes;
  private final List<WatchRequestListener> watchRequestListeners;
  private final Clock clock;
  private final Planners planners;
  private final FeatureLevel level;
  private volatile boolean stopped;
  private final ReconcileMetrics metrics;
  private final Duration settle;

  /**
   * @param settle {@code capi.conditions.settle}: longest time that a change that no service acts
   *     on may wait for one that a service acts on; zero for none
   */
  Reconciler(
      ServiceDefinition definition,
      Fence fence,
      ClusterStates clusters,
      SharedReaders readers,
      Commits commits,
      Inbox inbox,
      OperationRunner operations,
      Wakes wakes,
      Planners planners,
      FeatureLevel level,
      @All List<WatchRequestListener> watchRequestListeners,
      Clock clock,
      MeterRegistry metrics,
      @ConfigProperty(name = "capi.conditions.settle", defaultValue = "1S") Duration settle) {
    this.definition = definition;
    this.clusters = clusters;
    this.readers = readers;
    this.commits = commits;
    this.inbox = inbox;
    this.fence = fence;
    this.operations = operations;
    this.wakes = wakes;
    this.watchRequestListeners = watchRequestListeners;
    this.clock = clock;
    this.settle = settle;
    this.planners = planners;
    this.level = level;
    definition.controllers().forEach(controller -> controllers.put(controller.type(), controller));
    this.metrics = new ReconcileMetrics(definition, metrics);
  }

  /** A reconciliation that is repeated until it is committed. */
  private static final class Attempts {
    final ClusterKey key;
    List<Input> inputs = List.of();
    boolean taken;
    boolean anew;
    int conflicts;

    Attempts(ClusterKey key) {
      this.key = key;
    }

    /**
     * Taken once. Inputs that arrive during a second try wait, and so do commands that the first
     * try returned.
     */
    void take(WorkQueue queue) {
      if (!taken) {
        taken = true;
        inputs = queue.take(key);
      }
    }
  }

  Uni<Void> run(ClusterKey key, WorkQueue queue) {
    metrics.reconciliations.increment();
    Attempts attempts = new Attempts(key);
    // Each subscription starts from nothing. Otherwise a database that is down for an hour would
    // leave 12,000 nested tries to unwind.
    return Uni.createFrom()
        .deferred(() -> Traces.get().reconcile(key, attempt(attempts, queue)))
        .onFailure()
        .retry()
        .when(failures ->
            failures
                .onItem()
                .transformToUniAndConcatenate(failure -> prepare(attempts, failure, queue)))
        .onTermination()
        .invoke(() -> clusters.done(key))
        .invoke(() ->
            ReconcileInputs.reloads(attempts.inputs)
                .forEach(reload -> reload.done().complete(null)));
  }

  private Uni<Void> attempt(Attempts attempts, WorkQueue queue) {
    ClusterKey key = attempts.key;
    if (clusters.isElsewhere(key)) {
      attempts.take(queue);
      // The cluster may have come back, and inputs of its new term with it.
      if (clusters.isElsewhere(key)) {
        return Uni.createFrom().voidItem();
      }
      attempts.anew = true;
    }
    boolean fresh = attempts.anew || !clusters.use(key);
    if (fresh) {
      // The state read from here on includes these inputs. It may lack later ones.
      attempts.take(queue);
    }
    return (fresh ? clusters.reload(key) : clusters.get(key))
        .emitOn(planners.of(key))
        .flatMap(snapshot -> {
          if (!fresh) {
            attempts.take(queue);
            if (clusters.isOutdated(snapshot)
                || ReconcileInputs.bringsFromElsewhere(snapshot, attempts.inputs, clusters)
                || !ReconcileInputs.reloads(attempts.inputs).isEmpty()) {
              attempts.anew = true;
              return attempt(attempts, queue);
            }
          }
          return reconcile(snapshot, attempts, fresh, queue);
        });
  }

  /** Decides after a failed try what to do differently, and when. Answers an item to try again. */
  private Uni<Boolean> prepare(Attempts attempts, Throwable failure, WorkQueue queue) {
    if (stopped) {
      return Uni.createFrom().failure(failure);
    }
    attempts.anew = true;
    if (failure instanceof Commits.AlreadyTaken) {
      return withoutTaken(attempts)
          .onFailure()
          .recoverWithUni(e -> prepare(attempts, e, queue))
          .replaceWith(true);
    }
    boolean refused =
        Refusals.isRefused(failure)
            || (failure instanceof ResourceStore.AlreadyExists
                && attempts.conflicts + 1 >= MOST_CONFLICTS);
    if (refused && !ReconcileInputs.commands(attempts.inputs).isEmpty()) {
      giveBack(attempts, failure, queue);
      return attempts.inputs.isEmpty()
          ? Uni.createFrom().failure(failure)
          : Uni.createFrom().item(true);
    }
    if (failure instanceof ResourceStore.Conflict
        || failure instanceof ResourceStore.AlreadyExists) {
      if (attempts.conflicts++ < MOST_CONFLICTS) {
        // A shared object that another replica has changed takes a moment to arrive.
        return attempts.conflicts > 1
            ? pause(Duration.ofMillis(2L << attempts.conflicts))
            : Uni.createFrom().item(true);
      }
      metrics.faults("").increment();
      LOG.errorf(
          "changes to cluster %s cannot be saved after %d attempts: %s",
          attempts.key, attempts.conflicts, failure.getMessage());
      attempts.conflicts = 0;
      return pause(PAUSE_OF_STUCK);
    }
    if (refused) {
      // The database works, but refuses this plan.
      metrics.faults("").increment();
      LOG.errorf("changes to cluster %s cannot be saved: %s", attempts.key, failure.getMessage());
      return pause(PAUSE_OF_STUCK);
    }
    LOG.warnf("cluster %s waits: %s", attempts.key, failure.getMessage());
    return pause(PAUSE);
  }

  /**
   * Handles a transition that is refused each time and has commands among its causes. A single
   * command is returned with the error: repeated for ever, it would block the commands of all
   * clusters behind it. Of several commands, the later half is put into the queue again.
   */
  private static void giveBack(Attempts attempts, Throwable failure, WorkQueue queue) {
    List<Input.Commanded> commands = ReconcileInputs.commands(attempts.inputs);
    List<Input> rest = new ArrayList<>(attempts.inputs);
    if (commands.size() == 1) {
      rest.removeAll(commands);
      commands.getFirst().answer().fail(failure);
    } else {
      List<Input.Commanded> later = commands.subList(commands.size() / 2, commands.size());
      rest.removeAll(later);
      later.forEach(command -> queue.submit(attempts.key, command));
    }
    attempts.conflicts = 0;
    attempts.inputs = rest;
  }

  private Uni<Boolean> withoutTaken(Attempts attempts) {
    List<String> ids = new ArrayList<>();
    ReconcileInputs.commands(attempts.inputs).forEach(command -> ids.add(command.id()));
    return inbox
        .taken(ids)
        .map(taken -> {
          List<Input> rest = new ArrayList<>();
          for (Input input : attempts.inputs) {
            if (input instanceof Input.Commanded command && taken.contains(command.id())) {
              command.answer().complete(null);
            } else {
              rest.add(input);
            }
          }
          attempts.inputs = rest;
          return true;
        });
  }

  private static Uni<Boolean> pause(Duration length) {
    return Uni.createFrom().item(true).onItem().delayIt().by(length);
  }

  /**
   * @param fresh the cluster was just read, so it holds at least what the inputs say. An object
   *     that has moved to another cluster since must not come back by an older input, or each try
   *     would plan with it and be refused, for ever.
   */
  private Uni<Void> reconcile(
      ClusterState state, Attempts attempts, boolean fresh, WorkQueue queue) {
    List<Input> inputs = attempts.inputs;
    ReconcileInputs taken =
        ReconcileInputs.take(state, inputs, fresh, attempts.anew, clusters, queue);
    if (state.partitionTerm() == Ownership.ELSEWHERE) {
      // Another replica plans these shared objects, and collects their dependants.
      state.forgetGoneOwners();
      return Uni.createFrom().voidItem();
    }
    if (taken.everything()) {
      // Operations that an earlier process had begun, and those of a commit whose answer was lost.
      restart(state, queue);
    }
    String namespace = state.key().namespace();
    WorkingSnapshot working =
        new WorkingSnapshot(
            state,
            state.key().isShared() ? state : clusters.shared(namespace),
            clusters.shared(""),
            clusters::shared,
            clusters::allShared,
            readers,
            clock.instant(),
            UUID::randomUUID);
    PlanningRound round =
        new PlanningRound(definition, controllers, working.atLevel(level.lastRead()))
            .limitTo(MOST_OBJECTS_IN_A_ROUND, ReconcileInputs.continued(inputs));
    List<Input.Commanded> commands = new ArrayList<>();
    ReconcileInputs.giveMade(round, working, inputs);
    for (Input.Commanded command : ReconcileInputs.commands(inputs)) {
      try {
        round.give(command.apply().apply(working));
        commands.add(command);
      } catch (RuntimeException e) {
        LOG.errorf(e, "command %s could not be applied", command.id());
        command.answer().fail(e);
      }
    }
    Map<String, GoneOwner> goneOwners = state.goneOwners();
    round.collect(goneOwners.values());
    // A move takes along the result of commands and deletions. The rest is planned after it.
    if (!fence.stopsPlanning(state.key())) {
      round.run(taken.changes(), taken.replaced(), taken.uids(), taken.everything());
    }
    round
        .faults()
        .forEach(fault -> {
          metrics.faults(fault.kind()).increment();
          LOG.errorf("cluster %s: %s", state.key(), fault.text());
        });
    RoundWrites writes =
        round.writes(uid -> !settle.isZero() && !taken.everything() && !taken.uids().contains(uid));
    Transition transition =
        writes
            .transition(commands.stream().map(Input.Commanded::id).toList())
            .collecting(state.key(), goneOwners.keySet());
    metrics.plans.increment(round.plans());
    metrics.reads.increment(working.reads());
    metrics.waiting.increment(writes.waiting().size());
    if (transition.isEmpty()) {
      metrics.idle.increment();
      // There is no commit to wait for, and no need to queue for a thread again.
      settle(state, working, round, writes.waiting(), transition, List.of(), queue);
      return Uni.createFrom().voidItem();
    }
    return commits
        .commit(transition, state.key())
        .emitOn(planners.of(state.key()))
        .invoke(
            entries -> settle(state, working, round, writes.waiting(), transition, entries, queue))
        .invoke(() -> commands.forEach(command -> command.answer().complete(null)))
        .replaceWithVoid();
  }

  /** After the commit: updates the memory to match the tables, and starts the effects. */
  private void settle(
      ClusterState state,
      WorkingSnapshot working,
      PlanningRound round,
      Set<String> waiting,
      Transition transition,
      List<JournalEntry> entries,
      WorkQueue queue) {
    state.forgetGoneOwners();
    for (JournalEntry entry : entries) {
      if (entry.isResource() && clusters.keeps(entry.resource().kind().type())) {
        if (entry.change() == JournalEntry.Change.DELETED
            || !entry.clusterKey().equals(state.key())) {
          state.remove(entry);
        } else {
          state.put(working.committed(entry.resource()));
        }
      }
    }
    entries.stream()
        .filter(JournalEntry::isResource)
        .forEach(entry -> ReconcileInputs.wakeReaders(state, entry, queue));
    transition.droppedRemains().forEach(state::dropRemains);
    for (Transition.MemoryWrite write : transition.memories()) {
      state
          .object(write.uid())
          .ifPresent(held ->
              state.put(held.withMemory(write.memory().isNull() ? null : write.memory()).packed()));
    }
    working
        .published()
        .forEach((id, seen) -> {
          if (seen.isPresent()) {
            state.put(seen.get());
          } else {
            int space = id.indexOf(' ');
            removeView(state, id.substring(0, space), id.substring(space + 1));
          }
        });
    transition
        .end()
        .forEach(id -> {
          state.forget(id);
          operations.forget(id);
        });
    working
        .begun()
        .values()
        .forEach(operation -> {
          state.put(operation);
          start(state.key(), operation, queue);
        });
    round.unplanned().ifPresent(left -> queue.submit(state.key(), new Input.Left(left)));
    wake(state.key(), round.wakes(), waiting, working.now(), queue);
    round
        .watchRequests()
        .forEach((uid, wanted) ->
            watchRequestListeners.forEach(
                listener -> listener.observe(state.key(), uid, Map.copyOf(wanted))));
  }

  private void wake(
      ClusterKey clusterKey,
      Map<String, Optional<Instant>> planned,
      Set<String> waiting,
      Instant now,
      WorkQueue queue) {
    BiConsumer<ClusterKey, String> due = (key, uid) -> queue.submit(key, new Input.Due(uid));
    planned.forEach((uid, at) -> {
      // Planning again does not postpone the deadline of changes that already wait.
      if (!waiting.contains(uid)) {
        wakes.set(clusterKey, uid, at.orElse(null), due);
      }
    });
    for (String uid : waiting) {
      planned
          .getOrDefault(uid, Optional.empty())
          .ifPresent(at -> wakes.atLatest(clusterKey, uid, at, due));
      wakes.atLatest(clusterKey, uid, now.plus(settle), due);
    }
  }

  private static void removeView(ClusterState state, String record, String id) {
    Topics.recordClasses()
        .filter(type -> type.getName().equals(record))
        .forEach(type -> state.removeView(type, id));
  }

  /** Tries the operations again that an earlier process had begun. */
  private void restart(ClusterState state, WorkQueue queue) {
    state.operations().stream()
        .filter(OperationState::inFlight)
        .forEach(operation -> start(state.key(), operation, queue));
  }

  private void start(ClusterKey key, OperationState operation, WorkQueue queue) {
    operations.start(
        key,
        operation.intent(),
        operation.attempt(),
        (snapshot, state, result) ->
            queue.submit(snapshot, new Input.Ended(state, result.writes(), result.expiring())));
  }

  void stop() {
    stopped = true;
    planners.stop();
  }
}
