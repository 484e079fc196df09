package io.clusterapi.loop.runtime.snapshot;

import io.clusterapi.loop.plan.Index;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The groups of one cluster's indexes. Nobody tells an index of a change: it keeps the entries that
 * it grouped last, and compares them with those of each question. So it is never stale, not even
 * after a round whose commit failed.
 */
final class Indexes {
  /** Fewer entries are grouped anew for each question, so a small cluster keeps no index. */
  static final int FEWEST_KEPT = 12;

  /** Bounds the memory if a planner makes a new index for each plan. */
  private static final int MOST_KEPT = 200;

  private Map<Index<?, ?>, Groups<?, ?>> kept = Map.of();

  /** The entries with this key. */
  synchronized <K, V extends Loaded> ByName<V> find(
      Index<?, K> index, K key, ByName<V> entries, Reads reads) {
    return update(index, entries, reads).members.getOrDefault(key, ByName.empty());
  }

  /** All groups, in the order of {@link Index#group}. */
  synchronized <K, V extends Loaded> Map<K, ByName<V>> groups(
      Index<?, K> index, ByName<V> entries, Reads reads) {
    List<Map.Entry<K, ByName<V>>> all =
        new ArrayList<>(update(index, entries, reads).members.entrySet());
    reads.add(all.size());
    all.sort(
        Comparator.comparing((Map.Entry<K, ByName<V>> group) -> group.getValue().nameAt(0))
            .thenComparingInt(group ->
                List.copyOf(index.keysOf(group.getValue().valueAt(0).subject()))
                    .indexOf(group.getKey())));
    Map<K, ByName<V>> ordered = new LinkedHashMap<>();
    all.forEach(group -> ordered.put(group.getKey(), group.getValue()));
    return ordered;
  }

  private <K, V extends Loaded> Groups<K, V> update(
      Index<?, K> index, ByName<V> entries, Reads reads) {
    // It is taken out first, so that a function that throws leaves no half of an update.
    @SuppressWarnings("unchecked")
    Groups<K, V> groups = kept.isEmpty() ? null : (Groups<K, V>) kept.remove(index);
    if (groups == null) {
      groups = new Groups<>(index);
    }
    groups.follow(entries, reads);
    if (entries.size() >= FEWEST_KEPT) {
      if (!(kept instanceof HashMap) || kept.size() >= MOST_KEPT) {
        kept = new HashMap<>();
      }
      kept.put(index, groups);
    }
    return groups;
  }

  private static final class Groups<K, V extends Loaded> {
    final Index<?, K> index;
    final Map<K, ByName<V>> members = new HashMap<>();
    ByName<V> grouped = ByName.empty();

    Groups(Index<?, K> index) {
      this.index = index;
    }

    void follow(ByName<V> entries, Reads reads) {
      if (entries != grouped) {
        grouped.compareWith(
            entries,
            (name, before, now) -> {
              reads.add(1);
              move(name, before, now);
            });
        grouped = entries;
      }
    }

    private void move(String name, V before, V now) {
      Collection<K> keys = now == null ? List.of() : index.keysOf(now.subject());
      if (before != null && (now == null || before.subject() != now.subject())) {
        for (K key : index.keysOf(before.subject())) {
          if (!keys.contains(key)) {
            members.computeIfPresent(key, (_, group) -> orNull(group.without(name)));
          }
        }
      }
      for (K key : keys) {
        members.put(key, members.getOrDefault(key, ByName.empty()).with(name, now));
      }
    }

    private ByName<V> orNull(ByName<V> group) {
      return group.isEmpty() ? null : group;
    }
  }
}
