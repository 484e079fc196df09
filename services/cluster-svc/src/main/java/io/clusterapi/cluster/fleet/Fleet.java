package io.clusterapi.cluster.fleet;

import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.waiting.Cause;
import io.clusterapi.waiting.Need;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Remembers what each cluster waits for, and which answers may be outdated. */
final class Fleet {
  /** Only a change of an object ends these causes. The clock never does. */
  private static final Set<Cause> TIMELESS =
      Set.of(Cause.None, Cause.Paused, Cause.HeldAfterRestore, Cause.ManagedElsewhere);

  /**
   * @param readsShared whether the answer depends on a RolloutPolicy or a MaintenanceWindow
   */
  record Answer(Cause cause, boolean readsShared, boolean overdue) {
    Answer(Cause cause, boolean readsShared) {
      this(cause, readsShared, false);
    }
  }

  private final Map<ClusterKey, Answer> answers = new HashMap<>();
  private final Map<Cause, Integer> counts = new EnumMap<>(Cause.class);
  private final Map<Need, Set<ClusterKey>> oldestFirst = new EnumMap<>(Need.class);
  private final Set<ClusterKey> overdue = new LinkedHashSet<>();
  private final Set<ClusterKey> changed = new LinkedHashSet<>();

  /** All clusters after the start, and later those of a review. */
  private final Set<ClusterKey> background = new LinkedHashSet<>();

  private final Set<ClusterKey> neverRead = new HashSet<>();
  private boolean sharedChanged;
  private boolean backgroundsTurn;

  /** Adds the clusters that were stored before this process began to count. */
  synchronized void addStored(Collection<ClusterKey> clusters) {
    neverRead.addAll(clusters);
    background.addAll(clusters);
  }

  synchronized void markChanged(ClusterKey cluster) {
    changed.add(cluster);
  }

  /** A policy changes at each step of a rollout, so its clusters wait for the next review. */
  synchronized void markSharedChanged() {
    sharedChanged = true;
  }

  /** Queues the clusters whose answer can change without a change of their own objects. */
  synchronized void review() {
    answers.forEach((cluster, answer) -> {
      if (!TIMELESS.contains(answer.cause()) || (sharedChanged && answer.readsShared())) {
        background.add(cluster);
      }
    });
    sharedChanged = false;
  }

  /** Takes the next cluster to read. The two queues take turns, so that neither starves. */
  synchronized Optional<ClusterKey> takeNext() {
    backgroundsTurn = !background.isEmpty() && (changed.isEmpty() || !backgroundsTurn);
    Optional<ClusterKey> next = (backgroundsTurn ? background : changed).stream().findFirst();
    next.ifPresent(changed::remove);
    next.ifPresent(background::remove);
    return next;
  }

  /**
   * @param answer empty if the Cluster does not exist
   */
  synchronized void put(ClusterKey cluster, Optional<Answer> answer) {
    neverRead.remove(cluster);
    if (answer.filter(Answer::overdue).isPresent()) {
      overdue.add(cluster);
    } else {
      overdue.remove(cluster);
    }
    Answer before = answers.remove(cluster);
    if (before != null) {
      counts.merge(before.cause(), -1, Integer::sum);
      if (answer.filter(now -> now.cause().need() == before.cause().need()).isEmpty()) {
        clustersWith(before.cause().need()).remove(cluster);
      }
    }
    answer.ifPresent(now -> {
      answers.put(cluster, now);
      counts.merge(now.cause(), 1, Integer::sum);
      clustersWith(now.cause().need()).add(cluster);
    });
  }

  /** Whether the counts include every stored cluster. */
  synchronized boolean isComplete() {
    return neverRead.isEmpty();
  }

  synchronized int countQueued() {
    return changed.size() + background.size();
  }

  synchronized Map<Cause, Integer> counts() {
    return Map.copyOf(counts);
  }

  /** The clusters that have had this need for the longest time. */
  synchronized Map<ClusterKey, Cause> findOldest(Need need, int most) {
    return withCauses(clustersWith(need), most);
  }

  /** The clusters that have been overdue for the longest time. */
  synchronized Map<ClusterKey, Cause> findOverdue(int most) {
    return withCauses(overdue, most);
  }

  private Map<ClusterKey, Cause> withCauses(Set<ClusterKey> clusters, int most) {
    return clusters.stream()
        .limit(most)
        .collect(Collectors.toMap(cluster -> cluster, cluster -> answers.get(cluster).cause()));
  }

  private Set<ClusterKey> clustersWith(Need need) {
    return oldestFirst.computeIfAbsent(need, _ -> new LinkedHashSet<>());
  }
}
