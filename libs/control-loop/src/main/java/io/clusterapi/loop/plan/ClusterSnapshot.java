package io.clusterapi.loop.plan;

import io.clusterapi.model.feature.Features;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.avro.specific.SpecificRecord;

/**
 * Everything one service knows about one cluster: its own objects, the states other services
 * published, observations, and the operations in flight. Read-only: do not modify what is returned.
 *
 * <p>The service remembers which clusters read a shared or cluster-scoped object ({@link #shared},
 * {@link #sharedNamed}, {@link #clusterScoped}, {@link #sharedViews}), and plans them again when it
 * changes.
 */
public interface ClusterSnapshot {

  ClusterKey key();

  default String namespace() {
    return key().namespace();
  }

  default String cluster() {
    return key().cluster();
  }

  /** The time of this planning round. Planners read no clock. */
  Instant now();

  /** The stored feature level. A plan that uses a feature above it is held back as a whole. */
  default int featureLevel() {
    return Features.BUILT_IN.newestLevel();
  }

  /** Own objects of this kind in this cluster, sorted by name. */
  <T extends HasMetadata> List<T> all(Class<T> type);

  /** The own objects or published states of this cluster with this key, sorted by name. */
  default <T, K> List<T> find(Index<T, K> index, K key) {
    return groups(index).getOrDefault(key, List.of());
  }

  /**
   * The own objects or published states of this cluster by key, in the order of each group's first
   * member. The cost grows with the number of groups, and not with their sizes.
   */
  default <T, K> Map<K, List<T>> groups(Index<T, K> index) {
    return index.group(
        HasMetadata.class.isAssignableFrom(index.type())
            ? all(index.type().asSubclass(HasMetadata.class))
            : views(index.type().asSubclass(SpecificRecord.class)));
  }

  /** Own object of this cluster. */
  <T extends HasMetadata> Optional<T> named(Class<T> type, String name);

  /** Own objects of this kind in the namespace that belong to no cluster, sorted by name. */
  <T extends HasMetadata> List<T> shared(Class<T> type);

  /** Own object in the namespace, in this cluster or in none: how templates are found. */
  <T extends HasMetadata> Optional<T> sharedNamed(Class<T> type, String name);

  /** The {@link #shared} objects that are named {@code CLUSTER} or {@code CLUSTER-...}. */
  default <T extends HasMetadata> List<T> sharedNamedAfterCluster(Class<T> type) {
    return shared(type).stream()
        .filter(object -> (object.getMetadata().getName() + "-").startsWith(cluster() + "-"))
        .toList();
  }

  /** Own cluster-scoped objects of this kind, sorted by name. */
  <T extends HasMetadata> List<T> clusterScoped(Class<T> type);

  /** Own cluster-scoped object (identities, zones). */
  <T extends HasMetadata> Optional<T> clusterScoped(Class<T> type, String name);

  /** Latest states other services published of objects of this cluster, sorted by name. */
  <V extends SpecificRecord> List<V> views(Class<V> record);

  /** Latest published state of one object of this cluster. */
  <V extends SpecificRecord> Optional<V> view(Class<V> record, String kind, String name);

  /**
   * The only published state of this class in this cluster (ClusterDesired, WorkersObserved, ...).
   */
  default <V extends SpecificRecord> Optional<V> view(Class<V> record) {
    return views(record).stream().findFirst();
  }

  /** Published states of the namespace's objects that belong to no cluster. */
  <V extends SpecificRecord> List<V> sharedViews(Class<V> record);

  /** Published state of one of the namespace's objects that belong to no cluster. */
  <V extends SpecificRecord> Optional<V> sharedView(Class<V> record, String kind, String name);

  /**
   * Own objects of this kind in all namespaces that belong to no cluster. Those of other namespaces
   * may lag, so a decision that rests on them needs a constraint in the database.
   */
  default <T extends HasMetadata> List<T> sharedEverywhere(Class<T> type) {
    return shared(type);
  }

  /**
   * An answer about the shared objects of some namespaces. Their changes wake this cluster only if
   * they alter the answer, so thousands of clusters can wait on one busy object.
   *
   * @param question is kept and asked again on other threads, so it holds only small values that
   *     never change. A cluster has one question for each type.
   */
  default <T extends HasMetadata, R> R sharedAnswer(
      Class<T> type, Set<String> namespaces, Function<List<T>, R> question) {
    return question.apply(namespaces.contains(namespace()) ? shared(type) : List.of());
  }

  /** An object of any namespace that belongs to no cluster, such as a Cluster's class. */
  default <T extends HasMetadata> Optional<T> sharedIn(
      String namespace, Class<T> type, String name) {
    return namespace.equals(namespace()) ? sharedNamed(type, name) : Optional.empty();
  }

  /** Published state of an object of any namespace that belongs to no cluster. */
  default <V extends SpecificRecord> Optional<V> sharedViewIn(
      String namespace, Class<V> record, String kind, String name) {
    return namespace.equals(namespace()) ? sharedView(record, kind, name) : Optional.empty();
  }

  /**
   * What the planner remembered with an object by {@link Effect.Remember}; not visible to users.
   */
  <M> Optional<M> memory(HasMetadata owner, Class<M> type);

  /** The cluster's objects of this type that were removed by force, until a planner drops them. */
  default <T extends HasMetadata> List<Remains<T>> remains(Class<T> type) {
    return List.of();
  }

  /** Operations begun for this object and not forgotten. */
  List<OperationState> operations(String ownerUid);

  /** One operation, if it was begun and not forgotten. */
  default Optional<OperationState> operation(String ownerUid, String id) {
    return operations(ownerUid).stream().filter(op -> op.id().equals(id)).findFirst();
  }

  /**
   * The latest observation of this class and key, such as the cloud's answer to a batched describe.
   * Observations are not stored: after a start there is none.
   */
  <F> Optional<F> observation(Class<F> type, String key);

  /** All observations of a class. */
  <F> List<F> observations(Class<F> type);
}
