package io.clusterapi.loop.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Groups the objects or the published states of one type by keys. A large cluster keeps its groups
 * between reconciliations, and computes the keys of an object again only after the object changed.
 * So a planner finds the Node of one Machine, or counts 2,000 Machines, without reading them all.
 *
 * <p>An index is a constant, or a field of a controller. Its function is pure and total, and reads
 * only its argument, but not the resource version. A key is an immutable value with {@code equals}.
 * To count, use a record of the counted facts as the key, and read {@link ClusterSnapshot#groups}.
 *
 * @param <T> an own kind or a published record
 * @param <K> the key
 */
public final class Index<T, K> {
  private final Class<T> type;
  private final Function<T, Collection<K>> keys;

  private Index(Class<T> type, Function<T, Collection<K>> keys) {
    this.type = type;
    this.keys = keys;
  }

  /**
   * @param key answers null for an object that is in no group
   */
  public static <T, K> Index<T, K> of(Class<T> type, Function<T, K> key) {
    return new Index<>(
        type,
        object -> {
          K found = key.apply(object);
          return found == null ? List.of() : List.of(found);
        });
  }

  /**
   * An index in which an object may be in several groups.
   *
   * @param keys their order is fixed; nulls and repetitions do not count
   */
  public static <T, K> Index<T, K> ofMany(Class<T> type, Function<T, List<K>> keys) {
    return new Index<>(
        type,
        object -> {
          Collection<K> distinct = new LinkedHashSet<>(keys.apply(object));
          distinct.remove(null);
          return distinct;
        });
  }

  public Class<T> type() {
    return type;
  }

  public Collection<K> keysOf(Object object) {
    return keys.apply(type.cast(object));
  }

  /** Computes the groups of these objects, in the order of their first members. */
  public Map<K, List<T>> group(List<?> objects) {
    Map<K, List<T>> groups = new LinkedHashMap<>();
    for (Object object : objects) {
      for (K key : keysOf(object)) {
        groups.computeIfAbsent(key, _ -> new ArrayList<>()).add(type.cast(object));
      }
    }
    return groups;
  }

  /** The members of some groups. */
  public record Selection<T, K>(Index<T, K> index, List<K> keys) {}

  /** Selects the members of these groups, or nothing if there is no key. */
  public Selection<T, K> select(List<K> wanted) {
    return new Selection<>(this, wanted);
  }
}
