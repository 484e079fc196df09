package io.clusterapi.loop.runtime.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.persistence.ObjectShape;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.persistence.SystemMetadata;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Index;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.Remains;
import io.clusterapi.loop.runtime.snapshot.ClusterState.LoadedObject;
import io.clusterapi.loop.runtime.snapshot.ClusterState.LoadedView;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.feature.Features;
import io.clusterapi.model.redaction.FieldRedaction;
import io.clusterapi.model.schema.UnknownFields;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.avro.specific.SpecificRecord;

/**
 * A cluster with the changes of a planning round laid over it. Planners of later rounds see what
 * earlier ones decided; the loaded cluster itself changes only when the round is committed.
 */
public final class WorkingSnapshot implements ClusterSnapshot {

  /** The result of a round for one object. {@code now} is null when it is removed. */
  public record ObjectChange(LoadedObject before, LoadedObject now) {}

  private final ClusterState base;
  private final ClusterState shared;
  private final ClusterState clusterScoped;
  private final Function<String, ClusterState> sharedOf;
  private final Supplier<Collection<ClusterState>> allShared;
  private final SharedReaders readers;
  private final Instant now;
  private final Supplier<UUID> uids;
  private int featureLevel = Features.BUILT_IN.newestLevel();

  private final ChangedObjects changes = new ChangedObjects();
  private final ChangedViews states;
  private final ChangedOperations operations = new ChangedOperations();
  private final Reads reads = new Reads();
  private final Set<String> droppedRemains = new LinkedHashSet<>();

  public WorkingSnapshot(
      ClusterState base,
      ClusterState shared,
      ClusterState clusterScoped,
      SharedReaders readers,
      Instant now,
      Supplier<UUID> uids) {
    this(
        base,
        shared,
        clusterScoped,
        namespace ->
            namespace.equals(base.key().namespace())
                ? shared
                : new ClusterState(ClusterKey.shared(namespace)),
        () -> List.of(shared),
        readers,
        now,
        uids);
  }

  /**
   * @param sharedOf the shared objects of another namespace
   * @param allShared the shared objects of all namespaces
   * @param uids of the objects that planners create
   */
  public WorkingSnapshot(
      ClusterState base,
      ClusterState shared,
      ClusterState clusterScoped,
      Function<String, ClusterState> sharedOf,
      Supplier<Collection<ClusterState>> allShared,
      SharedReaders readers,
      Instant now,
      Supplier<UUID> uids) {
    this.uids = uids;
    this.sharedOf = sharedOf;
    this.allShared = allShared;
    this.base = base;
    this.states = new ChangedViews(base);
    this.shared = shared;
    this.clusterScoped = clusterScoped;
    this.readers = readers;
    this.now = now;
  }

  /** Sets the feature level, before any planner runs. */
  public WorkingSnapshot atLevel(int level) {
    featureLevel = level;
    return this;
  }

  @Override
  public int featureLevel() {
    return featureLevel;
  }

  @Override
  public ClusterKey key() {
    return base.key();
  }

  @Override
  public Instant now() {
    return now;
  }

  @Override
  public <T extends HasMetadata> List<T> all(Class<T> type) {
    return reads.list(changes.byName(base, type), type);
  }

  @Override
  public <T, K> List<T> find(Index<T, K> index, K key) {
    return reads.list(base.indexes().find(index, key, entries(index), reads), index.type());
  }

  @Override
  public <T, K> Map<K, List<T>> groups(Index<T, K> index) {
    Map<K, List<T>> groups = new LinkedHashMap<>();
    base.indexes()
        .groups(index, entries(index), reads)
        .forEach((key, members) -> groups.put(key, reads.list(members, index.type())));
    return groups;
  }

  private ByName<? extends Loaded> entries(Index<?, ?> index) {
    return HasMetadata.class.isAssignableFrom(index.type())
        ? changes.byName(base, index.type())
        : states.of(index.type());
  }

  @Override
  public <T extends HasMetadata> Optional<T> named(Class<T> type, String name) {
    return Optional.ofNullable(changes.byName(base, type).get(name))
        .map(held -> type.cast(held.typed()));
  }

  @Override
  public <T extends HasMetadata> List<T> shared(Class<T> type) {
    readers.all(key(), namespace(), type);
    return reads.list(changes.byName(shared, type), type);
  }

  @Override
  public <T extends HasMetadata> List<T> sharedNamedAfterCluster(Class<T> type) {
    readers.namedAfter(key(), namespace(), type);
    // No character of a name sorts before the dash, and the dot follows it.
    return reads.list(changes.byName(shared, type).between(cluster(), cluster() + "."), type);
  }

  @Override
  public <T extends HasMetadata> Optional<T> sharedNamed(Class<T> type, String name) {
    Optional<T> own = named(type, name);
    if (own.isPresent()) {
      return own;
    }
    readers.named(key(), namespace(), type, name);
    return Optional.ofNullable(changes.byName(shared, type).get(name))
        .map(held -> type.cast(held.typed()));
  }

  @Override
  public <T extends HasMetadata> List<T> clusterScoped(Class<T> type) {
    readers.all(key(), "", type);
    return reads.list(changes.byName(clusterScoped, type), type);
  }

  @Override
  public <T extends HasMetadata> Optional<T> clusterScoped(Class<T> type, String name) {
    readers.named(key(), "", type, name);
    return Optional.ofNullable(changes.byName(clusterScoped, type).get(name))
        .map(held -> type.cast(held.typed()));
  }

  @Override
  public <V extends SpecificRecord> List<V> views(Class<V> record) {
    return reads.list(states.of(record), record);
  }

  @Override
  public <V extends SpecificRecord> Optional<V> view(Class<V> record, String kind, String name) {
    return seen(record, kind, name).map(seen -> record.cast(seen.state()));
  }

  public Optional<LoadedView> seen(Class<?> record, String kind, String name) {
    return Optional.ofNullable(states.of(record).get(kind + "/" + name));
  }

  @Override
  public <V extends SpecificRecord> List<V> sharedViews(Class<V> record) {
    readers.all(key(), namespace(), record);
    return reads.list(shared.views(record), record);
  }

  @Override
  public <V extends SpecificRecord> Optional<V> sharedView(
      Class<V> record, String kind, String name) {
    readers.named(key(), namespace(), record, name);
    return Optional.ofNullable(shared.views(record).get(kind + "/" + name))
        .map(seen -> record.cast(seen.state()));
  }

  @Override
  public <T extends HasMetadata> List<T> sharedEverywhere(Class<T> type) {
    readers.everywhere(key(), type);
    List<LoadedObject> all = new ArrayList<>(changes.byName(shared, type).values());
    allShared.get().stream()
        .filter(other -> !other.key().equals(shared.key()))
        .forEach(other -> all.addAll(other.objects(type).values()));
    return all.stream().map(held -> type.cast(held.typed())).toList();
  }

  @Override
  public <T extends HasMetadata, R> R sharedAnswer(
      Class<T> type, Set<String> namespaces, Function<List<T>, R> question) {
    return readers.ask(key(), now, new SharedQuestion<>(type, namespaces, question, sharedOf));
  }

  @Override
  public <T extends HasMetadata> Optional<T> sharedIn(
      String namespace, Class<T> type, String name) {
    if (namespace.equals(namespace())) {
      return sharedNamed(type, name);
    }
    readers.named(key(), namespace, type, name);
    return Optional.ofNullable(changes.byName(sharedOf.apply(namespace), type).get(name))
        .map(held -> type.cast(held.typed()));
  }

  @Override
  public <V extends SpecificRecord> Optional<V> sharedViewIn(
      String namespace, Class<V> record, String kind, String name) {
    if (namespace.equals(namespace())) {
      return sharedView(record, kind, name);
    }
    readers.named(key(), namespace, record, name);
    return Optional.ofNullable(sharedOf.apply(namespace).views(record).get(kind + "/" + name))
        .map(seen -> record.cast(seen.state()));
  }

  @Override
  public <M> Optional<M> memory(HasMetadata owner, Class<M> type) {
    return held(owner.getMetadata().getUid())
        .map(LoadedObject::memory)
        .filter(memory -> !memory.isNull())
        .map(memory -> Mapper.value(memory, type));
  }

  @Override
  public <T extends HasMetadata> List<Remains<T>> remains(Class<T> type) {
    return base.remains().stream()
        .filter(left -> type.isInstance(left.object()) && !droppedRemains.contains(left.uid()))
        .map(left -> new Remains<>(type.cast(left.object()), left.memory(), left.leftAt()))
        .toList();
  }

  @Override
  public List<OperationState> operations(String ownerUid) {
    return operations.of(base, ownerUid);
  }

  @Override
  public <F> Optional<F> observation(Class<F> type, String observationKey) {
    return Optional.ofNullable(base.observations(type).get(observationKey)).map(type::cast);
  }

  @Override
  public <F> List<F> observations(Class<F> type) {
    return base.observations(type).values().stream().map(type::cast).toList();
  }

  // ---- changes

  /** The object as this round sees it, in any cluster. */
  public Optional<LoadedObject> held(String uid) {
    ObjectChange over = changes.byUid().get(uid);
    if (over != null) {
      return Optional.ofNullable(over.now());
    }
    return base.object(uid).or(() -> shared.object(uid)).or(() -> clusterScoped.object(uid));
  }

  /** The objects of this cluster as this round sees them. */
  public ClusterObjects own() {
    return new ClusterObjects(base, type -> changes.byName(base, type), reads);
  }

  /** The types of this cluster's objects, in a fixed order. */
  public List<Class<?>> types() {
    return changes.types(base);
  }

  /** All objects of this cluster as this round sees them. */
  public List<LoadedObject> objects() {
    return types().stream().flatMap(type -> own().all(type).stream()).toList();
  }

  /** Objects of this cluster and of the shared ones that name this owner. */
  public List<LoadedObject> ownedBy(String uid) {
    List<LoadedObject> owned = new ArrayList<>();
    types().forEach(type -> owned.addAll(own().ownedBy(type, uid)));
    if (base != shared) {
      ClusterObjects others = ClusterObjects.of(shared, reads);
      changes.types(shared).forEach(type -> owned.addAll(others.ownedBy(type, uid)));
    }
    return owned;
  }

  /** How many objects and states this round has read from lists. */
  public long reads() {
    return reads.count();
  }

  /** Adds an object unless one of its kind and name exists. Answers the added object. */
  public Optional<HasMetadata> create(HasMetadata resource) {
    Kind kind = Kinds.of(resource.getClass());
    ObjectNode tree = Mapper.toTree(resource);
    String name = tree.path("metadata").path("name").asText();
    if (changes.byName(base, resource.getClass()).get(name) != null
        || changes.byName(shared, resource.getClass()).get(name) != null) {
      return Optional.empty();
    }
    FieldRedaction.redactMessages(tree.path("status"));
    ObjectNode born = SystemMetadata.born(tree, uids.get().toString(), now);
    return Optional.of(changes.lay(kind, null, born).typed());
  }

  /** Replaces an object. Answers its new state, or empty if nothing changed. */
  public Optional<HasMetadata> update(HasMetadata resource) {
    String uid = resource.getMetadata().getUid();
    LoadedObject before = held(uid).orElse(null);
    if (before == null) {
      return Optional.empty();
    }
    ObjectNode tree = Mapper.toTree(resource);
    ObjectNode stored = before.stored().object();
    // Before the comparison, or a message with a secret would be a change in every plan.
    FieldRedaction.redactNewMessages(tree.path("status"), stored.path("status"));
    if (ObjectShape.sameContent(stored, tree)) {
      return Optional.empty();
    }
    UnknownFields.keep(
        stored, () -> Mapper.toTree(Mapper.fromTree(stored, resource.getClass())), tree);
    ObjectNode next = SystemMetadata.successor(stored, tree);
    if (ObjectShape.sameContent(stored, next)) {
      return Optional.empty();
    }
    if (SystemMetadata.isDeparting(next)) {
      return Optional.of(changes.remove(uid, before, next));
    }
    return Optional.of(changes.lay(before.stored().kind(), before, next).typed());
  }

  /**
   * Requests deletion. Answers the new state (the last one, if the object is gone), or empty if
   * deletion was requested before.
   */
  public Optional<HasMetadata> delete(String uid) {
    LoadedObject before = held(uid).orElse(null);
    if (before == null) {
      return Optional.empty();
    }
    ObjectNode stored = before.stored().object();
    ObjectNode next = SystemMetadata.dying(stored, now);
    if (SystemMetadata.isDeparting(next)) {
      return Optional.of(changes.remove(uid, before, next));
    }
    if (ObjectShape.sameContent(stored, next)) {
      return Optional.empty();
    }
    return Optional.of(changes.lay(before.stored().kind(), before, next).typed());
  }

  /**
   * The object of this round after the commit. It keeps the typed object that planners saw, with
   * its new version, since reading it from its tree again costs as much as planning it.
   */
  public LoadedObject committed(StoredResource stored) {
    LoadedObject made = changes.byUid().get(stored.uid()).now();
    made.typed().getMetadata().setResourceVersion(Long.toString(stored.revision()));
    return new LoadedObject(stored, made.typed(), made.remembered()).packed();
  }

  public boolean remember(String uid, Object memory) {
    LoadedObject before = held(uid).orElse(null);
    if (before == null) {
      return false;
    }
    JsonNode next = memory == null ? null : Mapper.json().valueToTree(memory);
    JsonNode old = before.memory();
    if (old != null && next != null) {
      UnknownFields.keep(old, () -> readAsKnown(old, memory.getClass()), next);
    }
    if (next == null ? old == null || old.isNull() : next.equals(old)) {
      return false;
    }
    LoadedObject now = before.withMemory(next);
    changes.replace(uid, before, now);
    return true;
  }

  /** A memory without the fields that its type lacks; all of it, if it is of another type. */
  private static JsonNode readAsKnown(JsonNode memory, Class<?> type) {
    try {
      return memory.isObject() ? Mapper.json().valueToTree(Mapper.value(memory, type)) : memory;
    } catch (IllegalArgumentException _) {
      return memory;
    }
  }

  public void publish(LoadedView seen) {
    states.publish(seen);
  }

  /** What was published under the same name before this round. */
  public Optional<LoadedView> committed(LoadedView seen) {
    return Optional.ofNullable(base.views(seen.state().getClass()).get(seen.id()));
  }

  /** Removes a record from this round. The earlier one stays published. */
  public void unpublish(LoadedView seen) {
    states.unpublish(seen);
  }

  public void retract(Class<?> record, String id) {
    states.retract(record, id);
  }

  public void begin(OperationState operation) {
    operations.begin(operation);
  }

  public void forget(String operationId) {
    operations.forget(operationId);
  }

  public boolean isBegun(String ownerUid, String operationId) {
    return operations(ownerUid).stream().anyMatch(operation -> operation.id().equals(operationId));
  }

  public Map<String, ObjectChange> touched() {
    return changes.byUid();
  }

  public Map<String, Optional<LoadedView>> published() {
    return states.byId();
  }

  public Map<String, OperationState> begun() {
    return operations.begun();
  }

  public Set<String> droppedRemains() {
    return droppedRemains;
  }

  public Set<String> forgotten() {
    return operations.forgotten();
  }
}
