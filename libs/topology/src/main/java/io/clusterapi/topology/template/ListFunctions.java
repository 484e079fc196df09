package io.clusterapi.topology.template;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Lists, and what texts and lists have in common. */
final class ListFunctions {
  private ListFunctions() {}

  static void define(Functions.Definitions all) {
    all.add("len", 1, 1, ListFunctions::length);
    all.add("index", 1, -1, ListFunctions::index);
    all.add("slice mustSlice", 1, 4, ListFunctions::slice);
    all.add("list tuple", 0, -1, a -> a.from(0));
    all.add("first mustFirst", 1, 1, a -> a.list(0).isEmpty() ? null : a.list(0).get(0));
    all.add(
        "last mustLast",
        1,
        1,
        a -> a.list(0).isEmpty() ? null : a.list(0).get(a.list(0).size() - 1));
    all.add(
        "rest mustRest",
        1,
        1,
        a -> a.list(0).isEmpty() ? null : part(a.list(0), 1, a.list(0).size()));
    all.add(
        "initial mustInitial",
        1,
        1,
        a -> a.list(0).isEmpty() ? null : part(a.list(0), 0, a.list(0).size() - 1));
    all.add(
        "append mustAppend push mustPush",
        2,
        2,
        a -> {
          List<Object> list = a.list(0);
          list.add(a.any(1));
          return list;
        });
    all.add(
        "prepend mustPrepend",
        2,
        2,
        a -> {
          List<Object> list = a.list(0);
          list.add(0, a.any(1));
          return list;
        });
    all.add(
        "concat",
        0,
        -1,
        a -> {
          List<Object> list = new ArrayList<>();
          for (int i = 0; i < a.size(); i++) {
            list.addAll(a.list(i));
          }
          return list;
        });
    all.add(
        "reverse mustReverse",
        1,
        1,
        a -> {
          List<Object> list = a.list(0);
          Collections.reverse(list);
          return list;
        });
    all.add("uniq mustUniq", 1, 1, a -> new ArrayList<>(new LinkedHashSet<>(a.list(0))));
    all.add("compact mustCompact", 1, 1, a -> kept(a.list(0), Values::isTrue));
    all.add("without mustWithout", 1, -1, a -> kept(a.list(0), one -> !a.from(1).contains(one)));
    all.add("has mustHas", 2, 2, a -> a.any(1) != null && a.list(1).contains(a.any(0)));
    all.add("toStrings", 1, 1, a -> new ArrayList<Object>(TextFunctions.texts(a.any(0))));
    all.add(
        "sortAlpha",
        1,
        1,
        a -> new ArrayList<Object>(TextFunctions.texts(a.any(0)).stream().sorted().toList()));
    all.add("chunk mustChunk", 2, 2, ListFunctions::chunks);
  }

  private static List<Object> kept(List<Object> list, Predicate<Object> wanted) {
    return new ArrayList<>(list.stream().filter(wanted).toList());
  }

  private static Object length(Arguments a) {
    if (a.any(0) instanceof String text) {
      return (long) text.getBytes(StandardCharsets.UTF_8).length;
    }
    return a.any(0) instanceof Map<?, ?> map ? (long) map.size() : (long) a.list(0).size();
  }

  private static Object index(Arguments a) {
    Object value = a.any(0);
    for (int i = 1; i < a.size(); i++) {
      if (value instanceof Map<?, ?> map) {
        value = map.get(a.text(i));
      } else if (value instanceof List<?> list) {
        long at = a.integer(i);
        if (at < 0 || at >= list.size()) {
          throw a.failure("finds no element " + at + " in a list of " + list.size());
        }
        value = list.get((int) at);
      } else {
        throw a.failure("wants a list or a map, found " + Values.described(value));
      }
    }
    return value;
  }

  private static Object slice(Arguments a) {
    boolean text = a.any(0) instanceof String;
    int size = text ? a.text(0).length() : a.list(0).size();
    long from = a.size() > 1 ? a.integer(1) : 0;
    long to = a.size() > 2 ? a.integer(2) : size;
    if (from < 0 || to > size || from > to) {
      throw a.failure("finds no elements " + from + " to " + to + " among " + size);
    }
    return text ? a.text(0).substring((int) from, (int) to) : part(a.list(0), (int) from, (int) to);
  }

  private static List<Object> part(List<Object> list, int from, int to) {
    return from >= to ? new ArrayList<>() : new ArrayList<>(list.subList(from, to));
  }

  private static Object chunks(Arguments a) {
    int size = (int) Math.max(1, Math.min(a.integer(0), Integer.MAX_VALUE / 2));
    List<Object> list = a.list(1);
    List<Object> chunks = new ArrayList<>();
    for (int i = 0; i < list.size(); i += size) {
      chunks.add(part(list, i, Math.min(list.size(), i + size)));
    }
    return chunks;
  }
}
