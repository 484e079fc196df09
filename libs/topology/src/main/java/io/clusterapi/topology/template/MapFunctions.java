package io.clusterapi.topology.template;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Functions for maps. */
final class MapFunctions {
  private MapFunctions() {}

  static void define(Functions.Definitions functions) {
    functions.add("dict", 0, -1, MapFunctions::dict);
    functions.addShallow("get", 2, 2, args -> args.map(0).getOrDefault(args.text(1), ""));
    functions.addShallow(
        "set",
        3,
        3,
        args -> {
          args.map(0).put(args.text(1), args.any(2));
          return args.map(0);
        });
    functions.addShallow(
        "unset",
        2,
        2,
        args -> {
          args.map(0).remove(args.text(1));
          return args.map(0);
        });
    functions.addShallow("hasKey", 2, 2, args -> args.map(0).containsKey(args.text(1)));
    functions.add("keys", 0, -1, args -> collect(args, true));
    functions.add("values", 1, 1, args -> collect(args, false));
    functions.add("pluck", 1, -1, MapFunctions::pluck);
    functions.add("pick", 1, -1, args -> selectKeys(args, true));
    functions.add("omit", 1, -1, args -> selectKeys(args, false));
    functions.add("merge mustMerge", 1, -1, args -> mergeAll(args, false));
    functions.add("mergeOverwrite mustMergeOverwrite", 1, -1, args -> mergeAll(args, true));
    functions.add("deepCopy mustDeepCopy", 1, 1, args -> copy(args.any(0)));
    functions.addShallow("dig", 3, -1, MapFunctions::dig);
  }

  private static Object dict(Arguments args) {
    Map<String, Object> map = new TreeMap<>();
    for (int i = 0; i < args.size(); i += 2) {
      map.put(Values.text(args.any(i)), i + 1 < args.size() ? args.any(i + 1) : "");
    }
    return map;
  }

  private static List<Object> collect(Arguments args, boolean keys) {
    List<Object> all = new ArrayList<>();
    for (int i = 0; i < args.size(); i++) {
      all.addAll(keys ? args.map(i).keySet() : args.map(i).values());
    }
    return all;
  }

  private static Object pluck(Arguments args) {
    List<Object> found = new ArrayList<>();
    for (int i = 1; i < args.size(); i++) {
      if (args.map(i).containsKey(args.text(0))) {
        found.add(args.map(i).get(args.text(0)));
      }
    }
    return found;
  }

  private static Object selectKeys(Arguments args, boolean keep) {
    Map<String, Object> map = new TreeMap<>(args.map(0));
    Set<Object> keys = new HashSet<>(args.from(1));
    map.keySet().removeIf(key -> keys.contains(key) != keep);
    return map;
  }

  private static Object mergeAll(Arguments args, boolean overwrite) {
    // Copied first, because a source may be part of the target.
    Arguments sources =
        new Arguments(
            args.function(),
            args.values().stream().map(MapFunctions::copy).toList(),
            args.line(),
            args.budget());
    for (int i = 1; i < args.size(); i++) {
      merge(args.map(0), sources.map(i), overwrite);
    }
    return args.map(0);
  }

  @SuppressWarnings("unchecked")
  private static void merge(Map<String, Object> into, Map<String, Object> from, boolean overwrite) {
    from.forEach((key, value) -> {
      Object present = into.get(key);
      if (present instanceof Map && value instanceof Map) {
        merge((Map<String, Object>) present, (Map<String, Object>) value, overwrite);
      } else if (overwrite || !Values.isTrue(present)) {
        into.put(key, value);
      }
    });
  }

  private static Object copy(Object value) {
    return Values.of(Values.tree(value));
  }

  /** {@code dig "a" "b" default map}. */
  private static Object dig(Arguments args) {
    Object value = args.last();
    for (int i = 0; i < args.size() - 2; i++) {
      if (!(value instanceof Map<?, ?> map) || !map.containsKey(args.text(i))) {
        return args.any(args.size() - 2);
      }
      value = map.get(args.text(i));
    }
    return value;
  }
}
