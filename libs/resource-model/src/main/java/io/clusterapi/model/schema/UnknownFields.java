package io.clusterapi.model.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Carries the fields that a newer build stored through a write of this build, which does not know
 * them. Such a field goes only with the object or the list element that holds it. Pure.
 */
public final class UnknownFields {

  /** The fields that identify an element of a list; the first one that it has counts. */
  private static final List<String> KEYS = List.of("name", "id", "path", "key", "type");

  private UnknownFields() {}

  /**
   * Adds the unknown fields of the stored state to the next state, which it changes.
   *
   * @param known the stored state without the fields that this build does not know. It is asked for
   *     only when the next state lacks a stored field
   */
  public static void keep(JsonNode stored, Supplier<JsonNode> known, JsonNode next) {
    if (lacksAny(stored, next)) {
      JsonNode understood = known.get();
      if (!understood.equals(stored)) {
        copy(stored, understood, next, true);
      }
    }
  }

  /** Removes the unknown fields that a client sent back as they are stored. Changes its object. */
  public static void removeUnchanged(JsonNode stored, JsonNode known, JsonNode sent) {
    if (stored.isObject() && sent instanceof ObjectNode object) {
      for (Map.Entry<String, JsonNode> field : stored.properties()) {
        String name = field.getKey();
        JsonNode value = field.getValue();
        if (isUnknown(value, known.path(name)) && value.equals(object.get(name))) {
          object.remove(name);
        } else if (known.has(name)) {
          removeUnchanged(value, known.get(name), object.path(name));
        }
      }
    } else if (stored.isArray() && sent.isArray()) {
      for (int i = 0; i < Math.min(stored.size(), known.size()); i++) {
        for (JsonNode element : sent) {
          if (!stored.get(i).equals(known.get(i))) {
            removeUnchanged(stored.get(i), known.get(i), element);
          }
        }
      }
    }
  }

  /** An object that has only unknown fields counts as unknown itself. */
  private static boolean isUnknown(JsonNode stored, JsonNode known) {
    return known.isMissingNode() || (known.isObject() && known.isEmpty() && !stored.isEmpty());
  }

  private static boolean lacksAny(JsonNode stored, JsonNode next) {
    if (stored.isObject()) {
      for (Map.Entry<String, JsonNode> field : stored.properties()) {
        if (!next.has(field.getKey()) || lacksAny(field.getValue(), next.get(field.getKey()))) {
          return true;
        }
      }
    } else if (stored.isArray()) {
      for (int i = 0; i < stored.size(); i++) {
        if (lacksAny(stored.get(i), next.path(i))) {
          return true;
        }
      }
    }
    return false;
  }

  private static void copy(JsonNode stored, JsonNode known, JsonNode next, boolean root) {
    if (stored.isArray() && next.isArray() && known.size() == stored.size()) {
      copyInElements(stored, known, next);
    } else if (stored.isObject() && next instanceof ObjectNode object) {
      for (Map.Entry<String, JsonNode> field : stored.properties()) {
        String name = field.getKey();
        JsonNode value = field.getValue();
        JsonNode understood = known.path(name);
        // Kubernetes defines the metadata, so it does not differ between builds.
        if (value.isNull() || value.equals(understood) || (root && name.equals("metadata"))) {
          continue;
        }
        if (object.has(name)) {
          if (!understood.isMissingNode()) {
            copy(value, understood, object.get(name), false);
          }
        } else if (isUnknown(value, understood)) {
          object.set(name, value.deepCopy());
        }
      }
    }
  }

  private static void copyInElements(JsonNode stored, JsonNode known, JsonNode next) {
    List<JsonNode> free = new ArrayList<>();
    next.forEach(free::add);
    List<Integer> changed = new ArrayList<>();
    // Unchanged elements go first, so that a changed one cannot take their places.
    for (int i = 0; i < stored.size(); i++) {
      int same = free.indexOf(known.get(i));
      if (same < 0) {
        changed.add(i);
      } else {
        copy(stored.get(i), known.get(i), free.set(same, null), false);
      }
    }
    for (int i : changed) {
      int place = findChanged(known, i, free);
      if (place >= 0) {
        copy(stored.get(i), known.get(i), free.set(place, null), false);
      }
    }
  }

  /**
   * Finds an element by its key. Without a key, it has kept its place if the list kept its size.
   */
  private static int findChanged(JsonNode known, int index, List<JsonNode> free) {
    JsonNode element = known.get(index);
    Optional<String> key = KEYS.stream().filter(element::has).findFirst();
    if (key.isEmpty()) {
      return known.size() == free.size() && free.get(index) != null ? index : -1;
    }
    for (int i = 0; i < free.size(); i++) {
      if (free.get(i) != null && element.get(key.get()).equals(free.get(i).get(key.get()))) {
        return i;
      }
    }
    return -1;
  }
}
