package io.clusterapi.loop.runtime.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.persistence.CompactObjects;
import io.clusterapi.loop.persistence.GoneOwner;
import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.PackedTree;
import io.clusterapi.loop.persistence.ReceivedStates.ReceivedState;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.Remains;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.avro.specific.SpecificRecord;

/**
 * The stored state of one cluster, in memory. Only the reconciliation of the cluster changes it,
 * and only after a commit. Other reconciliations may read it if it is a shared one, hence the
 * concurrent maps.
 */
public final class ClusterState {

  /**
   * An own object. No value may be modified.
   *
   * @param remembered the value that its planner keeps with it, null for none
   */
  public record LoadedObject(StoredResource stored, HasMetadata typed, PackedTree remembered)
      implements Loaded {
    @Override
    public Object subject() {
      return typed;
    }

    static LoadedObject of(StoredResource stored, PackedTree remembered) {
      return new LoadedObject(
          stored, CompactObjects.read(stored.object(), stored.kind().type()), remembered);
    }

    public static LoadedObject of(StoredResource stored, JsonNode memory) {
      return of(stored, memory == null ? null : PackedTree.of(memory));
    }

    /** The value that its planner keeps with it, null for none. */
    public JsonNode memory() {
      return remembered == null ? null : remembered.tree();
    }

    public LoadedObject withMemory(JsonNode memory) {
      return new LoadedObject(stored, typed, memory == null ? null : PackedTree.of(memory));
    }

    /**
     * Packs the memory while nobody plans with it. The object itself is packed when its change is
     * published.
     */
    public LoadedObject packed() {
      if (remembered != null) {
        remembered.pack();
      }
      return this;
    }
  }

  /** A published state, of this service or another. */
  public record LoadedView(
      String topic, String kind, String name, long revision, SpecificRecord state)
      implements Loaded {
    @Override
    public Object subject() {
      return state;
    }

    String id() {
      return kind + "/" + name;
    }

    public Meta meta() {
      return (Meta) state.get(0);
    }

    /**
     * Whether this state is at least as new as a received one. The cluster may have been read from
     * the database while the record was on its way.
     */
    public boolean holds(ReceivedState received) {
      return received.revision() != 0 && received.revision() <= revision;
    }
  }

  private final ClusterKey key;
  private final Map<String, LoadedObject> objects = new ConcurrentHashMap<>();
  private final Map<Class<?>, ByName<LoadedObject>> byType = new ConcurrentHashMap<>();
  private final Map<Class<?>, ByName<LoadedView>> views = new ConcurrentHashMap<>();
  private final Map<String, Map<String, OperationState>> operations = new ConcurrentHashMap<>();
  private final Map<String, String> ownersOfOperations = new ConcurrentHashMap<>();
  private final Map<Class<?>, Map<String, Object>> observations = new ConcurrentHashMap<>();
  private final Map<String, GoneOwner> goneOwners = new ConcurrentHashMap<>();

  /** By kind and name: a later object replaces the remains of an earlier one, as in the table. */
  private final Map<String, Remains<HasMetadata>> remains = new ConcurrentHashMap<>();

  private final Indexes indexes = new Indexes();
  private final long readAt;
  private final long partitionTerm;

  public ClusterState(ClusterKey key) {
    this(key, 0, 0);
  }

  private ClusterState(ClusterKey key, long readAt, long partitionTerm) {
    this.partitionTerm = partitionTerm;
    this.key = key;
    this.readAt = readAt;
  }

  public static ClusterState of(ClusterRows.Rows rows) {
    return of(rows, 0);
  }

  /**
   * @param partitionTerm of the cluster before it was read
   */
  static ClusterState of(ClusterRows.Rows rows, long partitionTerm) {
    ClusterState state = new ClusterState(rows.key(), rows.revision(), partitionTerm);
    Map<Class<?>, SortedMap<String, LoadedObject>> objects = new HashMap<>();
    for (var row : rows.objects()) {
      LoadedObject held = LoadedObject.of(row.resource(), row.memory()).packed();
      row.resource().content().pack();
      state.objects.put(held.stored().uid(), held);
      objects
          .computeIfAbsent(held.stored().kind().type(), _ -> new TreeMap<>())
          .put(held.stored().name(), held);
    }
    objects.forEach((type, named) -> state.byType.put(type, ByName.of(named)));
    rows.remains().forEach(state::keep);
    Map<Class<?>, SortedMap<String, LoadedView>> views = new HashMap<>();
    for (ClusterRows.ViewRow row : rows.views()) {
      LoadedView seen =
          new LoadedView(row.topic(), row.kind(), row.name(), row.sourceRevision(), row.state());
      views.computeIfAbsent(row.state().getClass(), _ -> new TreeMap<>()).put(seen.id(), seen);
    }
    views.forEach((record, named) -> state.views.put(record, ByName.of(named)));
    for (var intent : rows.operations()) {
      // An earlier process began it, and its first try may have had its effect.
      state.put(
          new OperationState(
              intent,
              OperationState.Phase.RUNNING,
              1,
              Optional.empty(),
              Optional.empty(),
              Optional.empty()));
    }
    rows.goneOwners().forEach(state::put);
    return state;
  }

  public ClusterKey key() {
    return key;
  }

  public long partitionTerm() {
    return partitionTerm;
  }

  /** Whether the objects were read after this commit. */
  public boolean wasReadWith(JournalEntry entry) {
    return entry.revision() <= readAt;
  }

  /** Stores an object unless a newer state is in memory. Answers the newest. */
  public LoadedObject put(StoredResource stored, JsonNode memory) {
    LoadedObject before = objects.get(stored.uid());
    return before != null && before.stored().revision() > stored.revision()
        ? before
        : put(LoadedObject.of(stored, memory));
  }

  /** Stores the state of an object that was just committed. */
  public LoadedObject put(LoadedObject held) {
    StoredResource stored = held.stored();
    objects.put(stored.uid(), held);
    byType.compute(stored.kind().type(), (_, named) -> orEmpty(named).with(stored.name(), held));
    return held;
  }

  public Optional<LoadedObject> remove(String uid) {
    LoadedObject held = objects.remove(uid);
    if (held != null) {
      String name = held.stored().name();
      byType.computeIfPresent(
          held.stored().kind().type(),
          (_, named) -> named.get(name) == held ? named.without(name) : named);
    }
    return Optional.ofNullable(held);
  }

  /** Removes the object that a commit has deleted or given to another cluster. */
  public void remove(JournalEntry entry) {
    remove(entry.resource().uid())
        .filter(held -> held.remembered() != null && entry.leavesRemains())
        .ifPresent(held -> keep(new Remains<>(held.typed(), held.memory(), entry.at())));
  }

  private void keep(Remains<HasMetadata> left) {
    remains.put(left.object().getKind() + "/" + left.object().getMetadata().getName(), left);
  }

  Collection<Remains<HasMetadata>> remains() {
    return remains.values();
  }

  public void dropRemains(String uid) {
    remains.values().removeIf(left -> left.uid().equals(uid));
  }

  public Optional<LoadedObject> object(String uid) {
    return Optional.ofNullable(objects.get(uid));
  }

  public Collection<LoadedObject> objects() {
    return objects.values();
  }

  public ByName<LoadedObject> objects(Class<?> type) {
    return byType.getOrDefault(type, ByName.empty());
  }

  Set<Class<?>> types() {
    return byType.keySet();
  }

  Indexes indexes() {
    return indexes;
  }

  public void put(GoneOwner owner) {
    goneOwners.put(owner.uid(), owner);
  }

  /** The deleted objects whose dependants are not collected yet, by UID. */
  public Map<String, GoneOwner> goneOwners() {
    return Map.copyOf(goneOwners);
  }

  public void forgetGoneOwners() {
    goneOwners.clear();
  }

  public void put(LoadedView seen) {
    views.compute(seen.state().getClass(), (_, named) -> orEmpty(named).with(seen.id(), seen));
  }

  private static <V> ByName<V> orEmpty(ByName<V> named) {
    return named == null ? ByName.empty() : named;
  }

  /** Stores a state of another service. */
  public void take(ReceivedState received, Class<? extends SpecificRecord> record) {
    if (received.state() == null) {
      removeView(record, received.key().kind() + "/" + received.key().name());
      return;
    }
    put(
        new LoadedView(
            received.topic(),
            received.key().kind(),
            received.key().name(),
            received.revision(),
            received.state()));
  }

  public void removeView(Class<?> record, String id) {
    views.computeIfPresent(record, (_, named) -> named.without(id));
  }

  /** Null if there is no state with this id, which is its kind, a slash and its name. */
  public LoadedView view(Class<?> record, String id) {
    return views(record).get(id);
  }

  public ByName<LoadedView> views(Class<?> record) {
    return views.getOrDefault(record, ByName.empty());
  }

  public void put(OperationState operation) {
    ownersOfOperations.put(operation.id(), operation.intent().ownerUid());
    operations
        .computeIfAbsent(operation.intent().ownerUid(), _ -> new ConcurrentHashMap<>())
        .put(operation.id(), operation);
  }

  public void forget(String operationId) {
    String ownerUid = ownersOfOperations.remove(operationId);
    if (ownerUid != null) {
      operations.computeIfPresent(
          ownerUid,
          (_, owned) -> {
            owned.remove(operationId);
            return owned.isEmpty() ? null : owned;
          });
    }
  }

  public List<OperationState> operations(String ownerUid) {
    return List.copyOf(operations.getOrDefault(ownerUid, Map.of()).values());
  }

  public List<OperationState> operations() {
    return operations.values().stream().flatMap(owned -> owned.values().stream()).toList();
  }

  /** Whether there is an operation whose outcome no planner has read. */
  boolean hasOperations() {
    return !operations.isEmpty();
  }

  /** Whether the cluster has no stored state. */
  boolean isEmpty() {
    return objects.isEmpty()
        && views.values().stream().allMatch(ByName::isEmpty)
        && !hasOperations();
  }

  public void notice(String observationKey, Object observation) {
    observations
        .computeIfAbsent(observation.getClass(), _ -> new ConcurrentHashMap<>())
        .put(observationKey, observation);
  }

  public Map<String, Object> observations(Class<?> type) {
    return observations.getOrDefault(type, Map.of());
  }

  /** Observations are not stored, so a reload keeps them. */
  void adoptObservations(ClusterState before) {
    observations.putAll(before.observations);
  }

  /** Outcomes that no planner has read are not stored either. */
  void adoptOutcomes(ClusterState before) {
    for (OperationState operation : before.operations()) {
      Map<String, OperationState> owned = operations.get(operation.intent().ownerUid());
      if (owned != null && owned.containsKey(operation.id())) {
        owned.put(operation.id(), operation);
      }
    }
  }
}
