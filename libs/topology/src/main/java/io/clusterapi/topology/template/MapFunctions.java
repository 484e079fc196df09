package io.clusterapi.topology.template;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Maps. */
final class MapFunctions {
  private MapFunctions() {}

  static void define(Functions.Definitions all) {
    all.add("dict", 0, -1, MapFunctions::dict);
    all.add("get", 2, 2, a -> a.map(0).getOrDefault(a.text(1), ""));
    all.add(
        "set",
        3,
        3,
        a -> {
          a.map(0).put(a.text(1), a.any(2));
          return a.map(0);
        });
    all.add(
        "unset",
        2,
        2,
        a -> {
          a.map(0).remove(a.text(1));
          return a.map(0);
        });
    all.add("hasKey", 2, 2, a -> a.map(0).containsKey(a.text(1)));
    all.add("keys", 0, -1, a -> collected(a, true));
    all.add("values", 1, 1, a -> collected(a, false));
    all.add("pluck", 1, -1, MapFunctions::pluck);
    all.add("pick", 1, -1, a -> chosen(a, true));
    all.add("omit", 1, -1, a -> chosen(a, false));
    all.add("merge mustMerge", 1, -1, a -> merged(a, false));
    all.add("mergeOverwrite mustMergeOverwrite", 1, -1, a -> merged(a, true));
    all.add("deepCopy mustDeepCopy", 1, 1, a -> copy(a.any(0)));
    all.add("dig", 3, -1, MapFunctions::dig);
  }

  private static Object dict(Arguments a) {
    Map<String, Object> map = new TreeMap<>();
    for (int i = 0; i < a.size(); i += 2) {
      map.put(Values.text(a.any(i)), i + 1 < a.size() ? a.any(i + 1) : "");
    }
    return map;
  }

  private static List<Object> collected(Arguments a, boolean keys) {
    List<Object> all = new ArrayList<>();
    for (int i = 0; i < a.size(); i++) {
      all.addAll(keys ? a.map(i).keySet() : a.map(i).values());
    }
    return all;
  }

  private static Object pluck(Arguments a) {
    List<Object> found = new ArrayList<>();
    for (int i = 1; i < a.size(); i++) {
      if (a.map(i).containsKey(a.text(0))) {
        found.add(a.map(i).get(a.text(0)));
      }
    }
    return found;
  }

  private static Object chosen(Arguments a, boolean keep) {
    Map<String, Object> map = new TreeMap<>(a.map(0));
    map.keySet().removeIf(key -> a.from(1).contains(key) != keep);
    return map;
  }

  private static Object merged(Arguments a, boolean overwrite) {
    for (int i = 1; i < a.size(); i++) {
      merge(a.map(0), a.map(i), overwrite);
    }
    return a.map(0);
  }

  @SuppressWarnings("unchecked")
  private static void merge(Map<String, Object> into, Map<String, Object> from, boolean overwrite) {
    from.forEach(
        (key, value) -> {
          Object present = into.get(key);
          if (present instanceof Map && value instanceof Map) {
            merge((Map<String, Object>) present, (Map<String, Object>) value, overwrite);
          } else if (overwrite || !Values.isTrue(present)) {
            into.put(key, copy(value));
          }
        });
  }

  private static Object copy(Object value) {
    return Values.of(Values.tree(value));
  }

  /** {@code dig "a" "b" default map}. */
  private static Object dig(Arguments a) {
    Object value = a.last();
    for (int i = 0; i < a.size() - 2; i++) {
      if (!(value instanceof Map<?, ?> map) || !map.containsKey(a.text(i))) {
        return a.any(a.size() - 2);
      }
      value = map.get(a.text(i));
    }
    return value;
  }
}
