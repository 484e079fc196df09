package io.clusterapi.topology.template;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Functions for lists. {@code len} and {@code slice} also take texts. */
final class ListFunctions {
  private ListFunctions() {}

  static void define(Functions.Definitions functions) {
    functions.addShallow("len", 1, 1, ListFunctions::length);
    functions.addShallow("index", 1, -1, ListFunctions::index);
    functions.addShallow("slice mustSlice", 1, 4, ListFunctions::slice);
    functions.addShallow("list tuple", 0, -1, args -> args.from(0));
    functions.addShallow(
        "first mustFirst", 1, 1, args -> args.list(0).isEmpty() ? null : args.list(0).getFirst());
    functions.addShallow(
        "last mustLast", 1, 1, args -> args.list(0).isEmpty() ? null : args.list(0).getLast());
    functions.addShallow(
        "rest mustRest",
        1,
        1,
        args -> args.list(0).isEmpty() ? null : subList(args.list(0), 1, args.list(0).size()));
    functions.addShallow(
        "initial mustInitial",
        1,
        1,
        args -> args.list(0).isEmpty() ? null : subList(args.list(0), 0, args.list(0).size() - 1));
    functions.addShallow(
        "append mustAppend push mustPush",
        2,
        2,
        args -> {
          List<Object> list = args.list(0);
          list.add(args.any(1));
          return list;
        });
    functions.addShallow(
        "prepend mustPrepend",
        2,
        2,
        args -> {
          List<Object> list = args.list(0);
          list.addFirst(args.any(1));
          return list;
        });
    functions.addShallow(
        "concat",
        0,
        -1,
        args -> {
          List<Object> list = new ArrayList<>();
          for (int i = 0; i < args.size(); i++) {
            list.addAll(args.list(i));
          }
          return list;
        });
    functions.addShallow(
        "reverse mustReverse",
        1,
        1,
        args -> {
          List<Object> list = args.list(0);
          Collections.reverse(list);
          return list;
        });
    functions.add(
        "uniq mustUniq", 1, 1, args -> new ArrayList<>(new LinkedHashSet<>(args.list(0))));
    functions.addShallow("compact mustCompact", 1, 1, args -> filter(args.list(0), Values::isTrue));
    functions.add("without mustWithout", 1, -1, ListFunctions::without);
    functions.add(
        "has mustHas", 2, 2, args -> args.any(1) != null && args.list(1).contains(args.any(0)));
    functions.add(
        "toStrings", 1, 1, args -> new ArrayList<Object>(TextFunctions.texts(args.any(0))));
    functions.add(
        "sortAlpha",
        1,
        1,
        args -> new ArrayList<Object>(TextFunctions.texts(args.any(0)).stream().sorted().toList()));
    functions.add("chunk mustChunk", 2, 2, ListFunctions::chunks);
  }

  private static Object without(Arguments args) {
    Set<Object> removed = new HashSet<>(args.from(1));
    return filter(args.list(0), element -> !removed.contains(element));
  }

  private static List<Object> filter(List<Object> list, Predicate<Object> wanted) {
    return new ArrayList<>(list.stream().filter(wanted).toList());
  }

  private static Object length(Arguments args) {
    if (args.any(0) instanceof String text) {
      return (long) text.getBytes(StandardCharsets.UTF_8).length;
    }
    return args.any(0) instanceof Map<?, ?> map ? (long) map.size() : (long) args.list(0).size();
  }

  private static Object index(Arguments args) {
    Object value = args.any(0);
    for (int i = 1; i < args.size(); i++) {
      if (value instanceof Map<?, ?> map) {
        value = map.get(args.text(i));
      } else if (value instanceof List<?> list) {
        long at = args.integer(i);
        if (at < 0 || at >= list.size()) {
          throw args.failure("cannot read index " + at + " of a list of length " + list.size());
        }
        value = list.get((int) at);
      } else {
        throw args.failure("expects a list or a map, found " + Values.describe(value));
      }
    }
    return value;
  }

  private static Object slice(Arguments args) {
    boolean text = args.any(0) instanceof String;
    int size = text ? args.text(0).length() : args.list(0).size();
    long from = args.size() > 1 ? args.integer(1) : 0;
    long to = args.size() > 2 ? args.integer(2) : size;
    if (from < 0 || to > size || from > to) {
      throw args.failure(
          "cannot take the range " + from + " to " + to + " from a value of length " + size);
    }
    return text
        ? args.text(0).substring((int) from, (int) to)
        : subList(args.list(0), (int) from, (int) to);
  }

  private static List<Object> subList(List<Object> list, int from, int to) {
    return from >= to ? new ArrayList<>() : new ArrayList<>(list.subList(from, to));
  }

  private static Object chunks(Arguments args) {
    int size = (int) Math.max(1, Math.min(args.integer(0), Integer.MAX_VALUE / 2));
    List<Object> list = args.list(1);
    List<Object> chunks = new ArrayList<>();
    for (int i = 0; i < list.size(); i += size) {
      chunks.add(subList(list, i, Math.min(list.size(), i + size)));
    }
    return chunks;
  }
}
