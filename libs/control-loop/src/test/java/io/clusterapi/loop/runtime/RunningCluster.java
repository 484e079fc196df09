package io.clusterapi.loop.runtime;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.runtime.round.PlanningRound;
import io.clusterapi.loop.runtime.snapshot.ClusterState;
import io.clusterapi.loop.runtime.snapshot.ClusterState.LoadedObject;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;

/**
 * A {@link TestCluster} for a test that plays its neighbours over many turns. It keeps what the
 * turns ask of the outside, fails at a planner's fault, and lets the test damage its tables.
 */
public class RunningCluster extends TestCluster {
  /** All commands that were sent. */
  public final List<SpecificRecord> commands = new ArrayList<>();

  /** When to plan each object again, by UID. */
  public final Map<String, Instant> wakes = new TreeMap<>();

  private final Map<String, Map<String, Object>> watched = new TreeMap<>();

  /** The place of each operation in the order of their beginning. */
  private final Map<String, Integer> places = new HashMap<>();

  private int begun;

  public RunningCluster(ServiceDefinition definition, String namespace, String cluster) {
    super(definition, namespace, cluster);
  }

  @Override
  public Reconciliation reconcile(
      List<Effect> given, List<Object> changes, Set<String> uids, boolean everything) {
    Reconciliation turn = super.reconcile(given, changes, uids, everything);
    if (!turn.faults().isEmpty()) {
      throw new AssertionError("planning failed: " + turn.faults());
    }
    commands.addAll(turn.sent(SpecificRecord.class));
    turn.begun().forEach(id -> places.put(id, ++begun));
    turn.wakes().forEach((uid, at) -> wakes.compute(uid, (_, _) -> at.orElse(null)));
    watched.putAll(turn.watchRequests());
    watched.keySet().removeIf(uid -> tables.find(uid).isEmpty());
    return turn;
  }

  /**
   * A turn of the cluster, of its namespace's shared objects, and of the objects of no namespace.
   * Returns whether a shared object has changed, so that its readers need another turn.
   *
   * @param due the keys of {@link #wakes} whose time has come
   */
  protected boolean reconcileWithShared(List<Object> changes, Set<String> due, boolean everything) {
    List<LoadedObject> before = sharedObjects();
    for (ClusterState state : tables.states()) {
      Set<String> uids = new HashSet<>(due);
      uids.removeIf(
          uid -> state.object(uid).isEmpty() && !uid.equals(PlanningRound.ofCluster(state.key())));
      boolean all = everything && (state == tables.own || !state.objects().isEmpty());
      if (state == tables.own || all || !uids.isEmpty() || !state.operations().isEmpty()) {
        planned = state;
        try {
          reconcile(List.of(), changes, uids, all);
        } finally {
          planned = null;
        }
      }
    }
    return !before.equals(sharedObjects());
  }

  private List<LoadedObject> sharedObjects() {
    return Stream.concat(tables.shared.objects().stream(), tables.clusterScoped.objects().stream())
        .toList();
  }

  /** The UIDs of the objects whose watch requests are known. */
  public Set<String> watchers() {
    return Set.copyOf(watched.keySet());
  }

  /** What an object wants observed, by the names of its requests. */
  public Map<String, Object> watchRequests(String uid) {
    return watched.getOrDefault(uid, Map.of());
  }

  /** The objects of the cluster, of its namespace, and of no namespace, by kind and name. */
  public Map<String, HasMetadata> objects() {
    Map<String, HasMetadata> all = new TreeMap<>();
    tables.states().stream()
        .flatMap(state -> state.objects().stream())
        .map(LoadedObject::typed)
        .forEach(object -> all.put(id(object), object));
    return all;
  }

  /** The key of an object in {@link #objects}. */
  public static String id(HasMetadata object) {
    return object.getKind() + "/" + object.getMetadata().getName();
  }

  /** The operations by their ids, the oldest first. */
  public Map<String, OperationState> operations() {
    Map<String, OperationState> all = new LinkedHashMap<>();
    tables.states().stream()
        .flatMap(state -> state.operations().stream())
        .sorted(Comparator.comparing(operation -> places.get(operation.id())))
        .forEach(operation -> all.put(operation.id(), operation));
    return all;
  }

  /** Stores the outcome of an operation's try. */
  public void record(OperationState outcome) {
    tables.states().stream()
        .filter(state -> !state.operations(outcome.intent().ownerUid()).isEmpty())
        .forEach(state -> state.put(outcome));
  }

  /** The planners' memories as text, by the UIDs of their objects. */
  public Map<String, String> memories() {
    return tables.states().stream()
        .flatMap(state -> state.objects().stream())
        .filter(held -> held.remembered() != null)
        .collect(
            Collectors.toUnmodifiableMap(
                held -> held.stored().uid(), held -> held.memory().toString()));
  }

  public StoredTables stored() {
    return StoredTables.of(this);
  }

  /** A new process reads these tables. It has no outcome, observation or deadline. */
  public void restore(StoredTables rows) {
    tables.own = ClusterState.of(rows.own());
    tables.shared = ClusterState.of(rows.shared());
    tables.clusterScoped = ClusterState.of(rows.clusterScoped());
    gone.clear();
    wakes.clear();
    watched.clear();
  }

  /** A user takes an object's finalizers away. The store may keep its remains. */
  public void removeByForce(HasMetadata object) {
    StoredResource before = tables.find(object.getMetadata().getUid()).orElseThrow().stored();
    ObjectNode last = before.object().deepCopy();
    last.withObjectProperty("metadata").remove("finalizers");
    StoredResource deleted =
        new StoredResource(
            before.kind(),
            before.uid(),
            before.namespace(),
            before.name(),
            before.cluster(),
            before.revision(),
            last);
    tables.own.remove(
        new JournalEntry(
            before.revision(),
            JournalEntry.Change.DELETED,
            deleted,
            before,
            null,
            null,
            null,
            null,
            null,
            List.of(),
            0,
            now()));
    lose(object);
  }

  /** A state of another service is lost. Nobody collects its dependants. */
  public void lose(Class<? extends SpecificRecord> record, String kind, String name) {
    tables.own.removeView(record, kind + "/" + name);
  }

  /** An owner in another service is gone. The next turn collects its dependants. */
  public void ownerGone(String uid) {
    gone.add(uid);
  }

  /** An object is lost with its operations, in spite of its finalizers. Its dependants stay. */
  public void lose(HasMetadata object) {
    String uid = object.getMetadata().getUid();
    tables.own.operations(uid).forEach(operation -> tables.own.forget(operation.id()));
    wakes.remove(uid);
    watched.remove(uid);
    tables.remove(uid);
  }

  /** A memory lacks a field, as one of an earlier release does. */
  public void forget(HasMetadata owner, String field) {
    LoadedObject held = tables.find(owner.getMetadata().getUid()).orElseThrow();
    ObjectNode memory = held.memory().deepCopy();
    tables.store(held.stored().kind(), held.stored().object(), memory.without(field));
  }
}
