package io.clusterapi.gateway.routing;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Bounds the bytes of the requests that wait. One caller may fill the room. When others come, the
 * caller that holds most loses its newest requests, so all end with equal shares. Not thread-safe.
 *
 * @param <T> what waits
 */
final class WaitingRoom<T> {
  private record Place(String caller, long bytes) {}

  private final long capacity;
  private final Map<T, Place> places = new LinkedHashMap<>();
  private final Map<String, Long> held = new HashMap<>();
  private long used;

  WaitingRoom(long capacity) {
    this.capacity = capacity;
  }

  /** Adds a request, and answers those that find no room any more. It may be among them. */
  List<T> enter(T request, String caller, long bytes) {
    places.put(request, new Place(caller, bytes));
    held.merge(caller, bytes, Long::sum);
    used += bytes;
    List<T> refused = new ArrayList<>();
    while (used > capacity) {
      long most = held.values().stream().max(Comparator.naturalOrder()).orElseThrow();
      T newest =
          places.entrySet().stream()
              .filter(place -> held.get(place.getValue().caller()) == most)
              .reduce((_, later) -> later)
              .orElseThrow()
              .getKey();
      leave(newest);
      refused.add(newest);
    }
    return refused;
  }

  /** Removes a request. Answers whether it waited. */
  boolean leave(T request) {
    Place place = places.remove(request);
    if (place == null) {
      return false;
    }
    used -= place.bytes();
    held.compute(
        place.caller(), (_, bytes) -> bytes == place.bytes() ? null : bytes - place.bytes());
    return true;
  }

  /** Removes some requests, and answers them in the order of their arrival. */
  List<T> leaveAll(Predicate<T> chosen) {
    List<T> left = places.keySet().stream().filter(chosen).toList();
    left.forEach(this::leave);
    return left;
  }

  int size() {
    return places.size();
  }
}
