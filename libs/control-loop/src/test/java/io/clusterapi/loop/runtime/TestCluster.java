package io.clusterapi.loop.runtime;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.persistence.GoneOwner;
import io.clusterapi.loop.persistence.Propagation;
import io.clusterapi.loop.persistence.SystemMetadata;
import io.clusterapi.loop.persistence.Transition;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.CommandHandler;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.OperationState.Phase;
import io.clusterapi.loop.plan.OperationState.Problem;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.runtime.round.PlanningRound;
import io.clusterapi.loop.runtime.round.RoundFaults;
import io.clusterapi.loop.runtime.round.RoundWrites;
import io.clusterapi.loop.runtime.snapshot.ClusterState;
import io.clusterapi.loop.runtime.snapshot.ClusterState.LoadedObject;
import io.clusterapi.loop.runtime.snapshot.ClusterState.LoadedView;
import io.clusterapi.loop.runtime.snapshot.SharedReaders;
import io.clusterapi.loop.runtime.snapshot.WorkingSnapshot;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.planning.ManualClock;
import io.clusterapi.planning.Note;
import io.clusterapi.planning.Reason;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;

/**
 * One cluster of a service in memory, for tests of its planners: the planning is the product's own,
 * the tables are maps. A turn plans to the fixed point and takes over what came of it, as a commit
 * would.
 *
 * <pre>{@code
 * TestCluster cluster = new TestCluster(new MachineService(), "default", "c1");
 * cluster.publish(clusterDesired);
 * cluster.put(machineDeployment);
 * List<PrepareBootstrap> asked = cluster.turn().sent(PrepareBootstrap.class);
 * }</pre>
 */
public class TestCluster extends ForwardingSnapshot {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private boolean wordsWait;
  private Set<String> waiting = Set.of();

  private enum LoopReason implements Reason {
    Requested
  }

  /** What came of one turn. */
  public record Reconciliation(
      Transition transition,
      List<String> faults,
      Map<String, Optional<Instant>> wakes,
      Map<String, Map<String, Object>> watchRequests) {

    /** Nothing was written. */
    public boolean isIdle() {
      return transition.isEmpty();
    }

    /** Commands of a type that were sent. */
    public <C extends SpecificRecord> List<C> sent(Class<C> command) {
      return transition.commands().stream()
          .map(Transition.CommandWrite::command)
          .filter(command::isInstance)
          .map(command::cast)
          .toList();
    }

    /** Ids of operations that were begun. */
    public List<String> begun() {
      return transition.begin().stream().map(begun -> begun.intent().id()).toList();
    }

    /** Words of all reasons given. */
    public List<String> reasons() {
      return transition.resources().stream()
          .flatMap(write -> write.notes().stream())
          .map(note -> note.reason().name())
          .toList();
    }

    /** Earliest instant anything wants to be woken at. */
    public Optional<Instant> nextWake() {
      return wakes.values().stream().flatMap(Optional::stream).min(Instant::compareTo);
    }
  }

  private final ServiceDefinition definition;
  private final Map<Class<?>, Controller<?>> controllers = new HashMap<>();
  private final ManualClock clock;
  private final Random newUids = new Random();
  final TestTables tables;

  /** The state that the next turn plans; null for the cluster's own. */
  ClusterState planned;

  final List<String> gone = new ArrayList<>();
  private final List<String> faults = new ArrayList<>();
  private final IdentityHashMap<Object, Object> replaced = new IdentityHashMap<>();
  private Work work = new Work(0, 0);

  public TestCluster(ServiceDefinition definition, String namespace, String cluster) {
    this(
        definition,
        START,
        new ClusterState(new ClusterKey(namespace, cluster)),
        cluster.isEmpty() ? null : new ClusterState(ClusterKey.shared(namespace)),
        new ClusterState(ClusterKey.shared("")));
  }

  private TestCluster(
      ServiceDefinition definition,
      Instant now,
      ClusterState own,
      ClusterState shared,
      ClusterState clusterScoped) {
    this.definition = definition;
    definition.controllers().forEach(controller -> controllers.put(controller.type(), controller));
    this.clock = new ManualClock(now);
    this.tables = new TestTables(own, shared == null ? own : shared, clusterScoped);
  }

  /**
   * A cluster as it is stored, read as the product reads it.
   *
   * @param now what the clock says
   * @param own of the cluster
   * @param shared of its namespace
   * @param clusterScoped of no namespace
   */
  public static TestCluster read(
      ServiceDefinition definition,
      Instant now,
      ClusterRows.Rows own,
      ClusterRows.Rows shared,
      ClusterRows.Rows clusterScoped) {
    TestCluster cluster =
        new TestCluster(
            definition,
            now,
            ClusterState.of(own),
            ClusterState.of(shared),
            ClusterState.of(clusterScoped));
    cluster.tables.revision =
        List.of(own, shared, clusterScoped).stream()
            .flatMap(rows -> rows.objects().stream())
            .mapToLong(row -> row.resource().revision())
            .max()
            .orElse(cluster.tables.revision);
    return cluster;
  }

  // ---- what happens from outside

  public void advance(Duration by) {
    clock.advance(by);
  }

  /** A user creates an object, or replaces it if it is there. Answers what is stored. */
  public <T extends HasMetadata> T put(T object) {
    Kind kind = Kinds.of(object.getClass());
    ObjectNode tree = Mapper.toTree(object);
    ObjectNode metadata = (ObjectNode) tree.path("metadata");
    if (kind.namespaced() && !metadata.has("namespace") && !key().namespace().isEmpty()) {
      metadata.put("namespace", key().namespace());
    }
    String name = metadata.path("name").asText();
    Optional<LoadedObject> before =
        tables.states().stream()
            .flatMap(snapshot ->
                Optional.ofNullable(snapshot.objects(object.getClass()).get(name)).stream())
            .findFirst();
    ObjectNode next =
        before
            .map(held -> SystemMetadata.successor(held.stored().object(), tree))
            .orElseGet(() ->
                SystemMetadata.born(
                    tree, metadata.path("uid").asText("uid-" + kind.kind() + "-" + name), now()));
    tables.store(kind, next, before.map(LoadedObject::memory).orElse(null));
    @SuppressWarnings("unchecked")
    T stored = (T) Mapper.fromTree(next, object.getClass());
    // Tests edit the instance that they got, so only the tree still has the earlier state.
    before.ifPresent(
        old -> replaced.put(stored, Mapper.fromTree(old.stored().object(), kind.type())));
    return stored;
  }

  /** A user asks for the deletion of an object; planned with the next turn. */
  public void delete(HasMetadata object) {
    delete(object, Propagation.BACKGROUND);
  }

  /** As a user of the API who says what is to become of dependants. */
  public void delete(HasMetadata object, Propagation propagation) {
    LoadedObject held = tables.find(object.getMetadata().getUid()).orElseThrow();
    ObjectNode next = SystemMetadata.dying(held.stored().object(), now(), propagation);
    if (SystemMetadata.isDeparting(next)) {
      tables.remove(held.stored().uid());
      gone.add(held.stored().uid());
    } else {
      tables.store(held.stored().kind(), next, held.memory());
    }
  }

  /** Another service publishes a state. */
  public void publish(SpecificRecord state) {
    Meta meta = (Meta) state.get(0);
    Optional.ofNullable(
            tables.own.views(state.getClass()).get(meta.getKind() + "/" + meta.getName()))
        .map(LoadedView::state)
        .filter(before -> before != state)
        .ifPresent(before -> replaced.put(state, before));
    (!meta.getCluster().isEmpty()
            ? tables.own
            : meta.getNamespace().isEmpty() ? tables.clusterScoped : tables.shared)
        .put(new LoadedView(topic(state.getClass()), meta.getKind(), meta.getName(), 1, state));
  }

  /** Another service retracts a state. */
  public void retract(Class<? extends SpecificRecord> record, String kind, String name) {
    Optional.ofNullable(tables.own.views(record).get(kind + "/" + name))
        .ifPresent(seen -> gone.add(seen.meta().getUid()));
    tables.own.removeView(record, kind + "/" + name);
    tables.shared.removeView(record, kind + "/" + name);
  }

  /** Something not stored is observed. */
  public void notice(String observationKey, Object observation) {
    tables.own.notice(observationKey, observation);
  }

  /** An operation succeeds. */
  public void succeed(String operationId, String result) {
    outcome(operationId, Phase.SUCCEEDED, null, result);
  }

  /** An operation fails for good. */
  public void fail(String operationId, String reason, String message) {
    outcome(operationId, Phase.FAILED, new Problem(reason, message), null);
  }

  /** A try of an operation fails; it will be tried again. */
  public void stumble(String operationId, String reason, String message) {
    outcome(operationId, Phase.RETRYING, new Problem(reason, message), null);
  }

  private void outcome(String id, Phase phase, Problem problem, String result) {
    OperationState known =
        tables.own.operations().stream()
            .filter(operation -> operation.id().equals(id))
            .findFirst()
            .orElseThrow(() ->
                new AssertionError(
                    "no operation "
                        + id
                        + " among "
                        + tables.own.operations().stream().map(OperationState::id).toList()));
    tables.own.put(
        new OperationState(
            known.intent(),
            phase,
            known.attempt() + 1,
            Optional.ofNullable(problem),
            phase == Phase.RETRYING ? Optional.of(now()) : Optional.empty(),
            Optional.ofNullable(result)));
  }

  // ---- planning

  /** Plans everything to the fixed point. */
  public Reconciliation reconcile() {
    return reconcile(List.of(), List.of(), Set.of(), true);
  }

  /** Takes a command and plans. */
  public Reconciliation take(SpecificRecord command) {
    for (CommandHandler<?> handler : definition.commandHandlers()) {
      if (handler.command().isInstance(command)) {
        return reconcile(effects(handler, command), List.of(), Set.of(), true);
      }
    }
    throw new AssertionError("nobody handles " + command.getSchema().getName());
  }

  private <C extends SpecificRecord> List<Effect> effects(
      CommandHandler<C> handler, SpecificRecord command) {
    return handler.apply(handler.command().cast(command), this);
  }

  /** One turn with all that may cause it. */
  public Reconciliation reconcile(
      List<Effect> given, List<Object> changes, Set<String> uids, boolean everything) {
    WorkingSnapshot working = working();
    PlanningRound round = new PlanningRound(definition, controllers, working);
    List<GoneOwner> goneOwners = gone.stream().map(GoneOwner::justNow).toList();
    gone.clear();
    round.give(given);
    round.collect(goneOwners);
    round.run(changes, replaced, uids, everything);
    replaced.clear();
    work = new Work(work.plans() + round.plans(), work.reads() + working.reads());
    RoundWrites writes = round.writes(uid -> wordsWait && !everything && !uids.contains(uid));
    Transition transition = writes.transition(List.of());
    waiting = Set.copyOf(writes.waiting());
    tables.commit(base(), transition, working);
    List<String> wrong = round.faults().stream().map(RoundFaults.Fault::text).toList();
    faults.addAll(wrong);
    CandidatesCheck.run(definition.controllers(), working(), changes);
    return new Reconciliation(transition, wrong, round.wakes(), round.watchRequests());
  }

  /** The work of the turns that an action takes. */
  public Work count(Runnable action) {
    work = new Work(0, 0);
    action.run();
    return work;
  }

  /** Lets changes of conditions' wording wait from now on, as the product does. */
  public void letWordsWait() {
    wordsWait = true;
  }

  /** UIDs of the objects whose change of the last turn waits. */
  public Set<String> waiting() {
    return waiting;
  }

  /** An effect applied from outside, such as a user's deletion with its reason. */
  public Reconciliation apply(Effect... effects) {
    return reconcile(List.of(effects), List.of(), Set.of(), false);
  }

  /** A reason for effects made by tests. */
  public static Note because(String message) {
    return new Note(LoopReason.Requested, message);
  }

  /** Stores an effect as a turn does, but plans nothing. */
  public void commitUnplanned(Effect effect) {
    WorkingSnapshot working = working();
    PlanningRound round = new PlanningRound(definition, controllers, working);
    round.give(List.of(effect));
    round.faults().forEach(fault -> faults.add(fault.text()));
    tables.commit(base(), round.transition(List.of()), working);
  }

  /** Lets a test plan with controllers that have defects. */
  protected void replaceControllers(UnaryOperator<Controller<?>> replacement) {
    controllers.replaceAll((_, controller) -> replacement.apply(controller));
  }

  private static String topic(Class<?> record) {
    return Topics.ALL.stream()
        .filter(topic -> topic.records().contains(record))
        .map(Topic::name)
        .findFirst()
        .orElseThrow();
  }

  @Override
  WorkingSnapshot working() {
    return new WorkingSnapshot(
        base(),
        planned == tables.clusterScoped ? tables.clusterScoped : tables.shared,
        tables.clusterScoped,
        namespace ->
            Stream.of(tables.shared, tables.clusterScoped)
                .filter(state -> state.key().namespace().equals(namespace))
                .findFirst()
                .orElseGet(() -> new ClusterState(ClusterKey.shared(namespace))),
        () -> List.of(tables.shared),
        new SharedReaders(),
        now(),
        () -> new UUID(newUids.nextLong(), newUids.nextLong()));
  }

  private ClusterState base() {
    return planned == null ? tables.own : planned;
  }

  /** Makes a run repeatable: names and the order of planning follow from UIDs. */
  public void seedUids(long seed) {
    newUids.setSeed(seed);
  }

  /** Everything that went wrong in planners so far. */
  public List<String> faults() {
    return List.copyOf(faults);
  }

  // ---- reading

  @Override
  public ClusterKey key() {
    return tables.own.key();
  }

  @Override
  public Instant now() {
    return clock.instant();
  }

  /** The object as it is now. */
  public <T extends HasMetadata> T get(Class<T> type, String name) {
    return sharedNamed(type, name)
        .orElseThrow(() -> new AssertionError("no " + type.getSimpleName() + " " + name));
  }
}
