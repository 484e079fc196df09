package io.clusterapi.loop.runtime.snapshot;

import io.clusterapi.loop.leadership.Ownership;
import io.clusterapi.loop.persistence.ClusterRows;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.model.Kinds;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.avro.specific.SpecificRecord;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * The clusters in memory. Shared ones are loaded at the start and stay. The others are loaded when
 * they are first needed.
 */
@ApplicationScoped
public class ClusterStates {
  /**
   * How many clusters one reconciliation checks for some that may leave memory. While a thousand
   * clusters are created, most wait for an operation and must stay. Checking all of them each time
   * would be 60 million checks.
   */
  private static final int MOST_LOOKS = 4;

  private final ClusterRows rows;
  private final Seniority seniority;
  private final SharedReaders readers;
  private final Ownership ownership;
  private final Set<String> leftOut;
  private final Set<Class<?>> leftOutTypes;
  private final int limit;
  private final Map<Class<? extends SpecificRecord>, Set<String>> unread;
  private final Map<ClusterKey, ClusterState> shared = new ConcurrentHashMap<>();
  private final Map<ClusterKey, ClusterState> loaded = new LinkedHashMap<>(64, 0.75f, true);
  private final Set<ClusterKey> inUse = ConcurrentHashMap.newKeySet();

  /**
   * @param limit {@code capi.reconcile.clusters-in-memory}: clusters kept in memory between
   *     reconciliations
   */
  public ClusterStates(
      ClusterRows rows,
      ServiceDefinition definition,
      Seniority seniority,
      SharedReaders readers,
      Ownership ownership,
      @ConfigProperty(name = "capi.reconcile.clusters-in-memory", defaultValue = "200") int limit) {
    this.rows = rows;
    this.seniority = seniority;
    this.readers = readers;
    this.ownership = ownership;
    this.limit = limit;
    this.leftOutTypes = definition.leftOutOfSnapshots();
    this.unread = definition.unread();
    this.leftOut =
        leftOutTypes.stream()
            .map(type -> Kinds.of(type.asSubclass(HasMetadata.class)).toString())
            .collect(Collectors.toSet());
  }

  /** Whether another replica has the cluster. Every replica keeps the shared ones. */
  public boolean isElsewhere(ClusterKey key) {
    return !key.isShared() && ownership.partitionTerm(key) == Ownership.ELSEWHERE;
  }

  /** Whether the cluster has changed its owner since it was read. */
  public boolean isOutdated(ClusterState state) {
    return state.partitionTerm() != ownership.partitionTerm(state.key());
  }

  /** Forgets the clusters that another replica gets. None of them is being reconciled. */
  public void forget(Predicate<ClusterKey> leaving) {
    synchronized (loaded) {
      loaded.keySet().removeIf(leaving);
    }
    seniority.forgetAll(leaving);
    readers.forgetAll(leaving);
  }

  /** Whether the clusters in memory include objects of this type. */
  public boolean keeps(Class<?> type) {
    return !leftOutTypes.contains(type);
  }

  /** Whether a newer state of another service changes anything that this service reads. */
  public boolean isRelevantChange(SpecificRecord before, SpecificRecord after) {
    return !unread.containsKey(after.getClass()) || !PublishedState.sameBut(before, after, unread);
  }

  /**
   * Whether a newer state changes, of all that this service reads, only the wording of conditions.
   */
  public boolean isRewording(SpecificRecord before, SpecificRecord after) {
    return PublishedState.sameButForWording(before, after, unread);
  }

  /** A cluster for one reconciliation. It stays in memory until {@link #done}. */
  public Uni<ClusterState> get(ClusterKey key) {
    inUse.add(key);
    ClusterState state = held(key);
    return state != null ? Uni.createFrom().item(state) : load(key);
  }

  /** Keeps the cluster in memory until {@link #done}. Answers whether it is in memory. */
  public boolean use(ClusterKey key) {
    inUse.add(key);
    return held(key) != null;
  }

  /** Reads the cluster anew, because it turned out to be stale. */
  public Uni<ClusterState> reload(ClusterKey key) {
    inUse.add(key);
    return load(key);
  }

  /** The reconciliation has ended. */
  public void done(ClusterKey key) {
    inUse.remove(key);
    if (key.isShared()) {
      return;
    }
    synchronized (loaded) {
      ClusterState state = loaded.get(key);
      if (state != null && state.isEmpty()) {
        // Its observations go too: a later cluster of the same name is another one.
        loaded.remove(key);
        seniority.forget(key);
        readers.forget(key);
      }
      for (int look = 0; look < MOST_LOOKS && loaded.size() > limit; look++) {
        Map.Entry<ClusterKey, ClusterState> eldest = loaded.entrySet().iterator().next();
        if (inUse.contains(eldest.getKey()) || eldest.getValue().hasOperations()) {
          // Asking for it marks it as just used.
          loaded.get(eldest.getKey());
        } else {
          loaded.remove(eldest.getKey());
        }
      }
    }
  }

  /** A shared cluster in memory. One that was not loaded at the start is empty. */
  public ClusterState shared(String namespace) {
    return shared.computeIfAbsent(ClusterKey.shared(namespace), ClusterState::new);
  }

  /** As {@link #shared}, but keeps no entry for a namespace without shared objects. */
  public ClusterState findShared(String namespace) {
    ClusterKey key = ClusterKey.shared(namespace);
    return shared.getOrDefault(key, new ClusterState(key));
  }

  public Collection<ClusterState> allShared() {
    return shared.values();
  }

  public Set<ClusterKey> inMemory() {
    Set<ClusterKey> keys = new HashSet<>(shared.keySet());
    synchronized (loaded) {
      keys.addAll(loaded.keySet());
    }
    return keys;
  }

  /** Null if the cluster is not in memory. */
  public ClusterState held(ClusterKey key) {
    if (key.isShared()) {
      return shared.get(key);
    }
    synchronized (loaded) {
      return loaded.get(key);
    }
  }

  private Uni<ClusterState> load(ClusterKey key) {
    long partitionTerm = ownership.partitionTerm(key);
    return rows.read(key, leftOut)
        .map(read -> ClusterState.of(read, partitionTerm))
        .map(fresh -> {
          ClusterState before = held(key);
          if (before != null && before.partitionTerm() == partitionTerm) {
            fresh.adoptObservations(before);
            fresh.adoptOutcomes(before);
          }
          if (key.isShared()) {
            shared.put(key, fresh);
          } else {
            synchronized (loaded) {
              loaded.put(key, fresh);
            }
          }
          return fresh;
        });
  }
}
