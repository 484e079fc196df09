package io.clusterapi.simulator.workload.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Who owns which fields of an object: {@code metadata.managedFields}, as Kubernetes keeps it.
 *
 * <p>Whoever writes a field owns it. Whoever applies owns what it applies, together with others
 * that gave the same value; what it stops applying and nobody else owns goes. Fields are paths of
 * segments as in FieldsV1: {@code f:name}, {@code k:{"name":"a"}} for elements of keyed lists,
 * {@code v:"a"} for elements of sets, and {@code .} for such an element itself.
 */
public final class FieldOwners {
  private static final String MANAGED = "managedFields";
  private static final String ITSELF = ".";
  private static final Set<String> SERVER_SET =
      Set.of(
          "name",
          "namespace",
          "uid",
          "resourceVersion",
          "generation",
          "creationTimestamp",
          "deletionTimestamp",
          "deletionGracePeriodSeconds",
          "selfLink",
          MANAGED);

  /**
   * One who writes.
   *
   * @param subresource empty for the object itself
   */
  public record Manager(String name, String operation, String apiVersion, String subresource) {}

  /** Fields that somebody else gave another value. */
  public static final class Conflict extends Exception {
    private static final long serialVersionUID = 1L;

    Conflict(List<String> fields) {
      super(
          "Apply failed with "
              + fields.size()
              + (fields.size() == 1 ? " conflict: " : " conflicts: ")
              + String.join(", ", fields));
    }
  }

  /** Lists of custom kinds are wholes: the simulator does not read their schemas. */
  private final boolean custom;

  private final String now;

  public FieldOwners(boolean custom, String now) {
    this.custom = custom;
    this.now = now;
  }

  /** A new object is its maker's. */
  public void created(ObjectNode object, ObjectNode sent, Manager manager) {
    Json.child(object, "metadata").remove(MANAGED);
    write(object, Map.of(manager, fields(sent).keySet()), Map.of());
  }

  /** What a write changed is the writer's now, and what is gone is nobody's. */
  public void updated(ObjectNode before, ObjectNode after, Manager manager) {
    Map<List<String>, JsonNode> old = fields(before);
    Map<List<String>, JsonNode> current = fields(after);
    Set<List<String>> changed = new HashSet<>();
    current.forEach((path, value) -> {
      if (!value.equals(old.get(path))) {
        changed.add(path);
      }
    });
    Map<Manager, Set<List<String>>> owners = owners(after);
    Map<Manager, String> times = times(after);
    owners.forEach((other, paths) -> {
      paths.removeIf(path -> !current.containsKey(path));
      if (!other.equals(manager)) {
        paths.removeAll(changed);
      }
    });
    if (!changed.isEmpty()) {
      owners.computeIfAbsent(manager, _ -> new HashSet<>()).addAll(changed);
    }
    write(after, owners, times);
  }

  /**
   * Applies a configuration.
   *
   * @return the object with it
   * @throws Conflict unless forced, when somebody else gave a field another value
   */
  public ObjectNode applied(ObjectNode live, ObjectNode config, Manager manager, boolean force)
      throws Conflict {
    Map<List<String>, JsonNode> wanted = fields(config);
    Map<List<String>, JsonNode> present = fields(live);
    Map<Manager, Set<List<String>>> owners = owners(live);
    Map<Manager, String> times = times(live);
    Set<List<String>> before = owners.getOrDefault(manager, Set.of());
    List<String> conflicts = new ArrayList<>();
    owners.forEach((other, paths) -> {
      if (!other.equals(manager)) {
        paths.removeIf(path -> {
          boolean differs = wanted.containsKey(path) && !wanted.get(path).equals(present.get(path));
          if (differs) {
            conflicts.add("conflict with \"" + other.name() + "\": " + described(path));
          }
          return differs;
        });
      }
    });
    if (!conflicts.isEmpty() && !force) {
      throw new Conflict(conflicts);
    }
    JsonNode merged = custom ? Patches.merge(live, config) : Patches.strategic(live, config);
    ObjectNode result = (ObjectNode) merged;
    Set<List<String>> left = new HashSet<>(before);
    left.removeAll(wanted.keySet());
    owners.forEach((other, paths) -> {
      if (!other.equals(manager)) {
        left.removeIf(path -> isKept(path, paths));
      }
    });
    left.removeIf(path -> isKept(path, wanted.keySet()));
    // Elements as wholes first: without its key an element could not be found.
    left.stream()
        .sorted(
            Comparator.comparing((List<String> path) -> !isElement(path))
                .thenComparing(path -> -path.size()))
        .forEach(path -> remove(result, path, 0));
    owners.put(manager, new HashSet<>(wanted.keySet()));
    if (before.equals(wanted.keySet())) {
      times.putIfAbsent(manager, now);
    } else {
      times.remove(manager);
    }
    write(result, owners, times);
    return result;
  }

  private static boolean isElement(List<String> path) {
    return path.getLast().equals(ITSELF);
  }

  /** Keeps owned fields, a list element that has an owned field, and the key of an element. */
  private static boolean isKept(List<String> path, Set<List<String>> owned) {
    if (owned.contains(path)) {
      return true;
    }
    String last = path.getLast();
    if (!last.equals(ITSELF)) {
      return path.size() > 1
          && path.get(path.size() - 2).startsWith("k:{\"" + last.substring(2) + "\":");
    }
    List<String> element = path.subList(0, path.size() - 1);
    return owned.stream()
        .anyMatch(other ->
            other.size() > element.size() && other.subList(0, element.size()).equals(element));
  }

  // ---- fields of an object

  private Map<List<String>, JsonNode> fields(ObjectNode object) {
    Map<List<String>, JsonNode> fields = new LinkedHashMap<>();
    for (var field : object.properties()) {
      if (field.getKey().equals("metadata")) {
        for (var own : field.getValue().properties()) {
          if (!SERVER_SET.contains(own.getKey())) {
            collect(List.of("f:metadata"), own.getKey(), own.getValue(), fields);
          }
        }
      } else if (!field.getKey().equals("apiVersion") && !field.getKey().equals("kind")) {
        collect(List.of(), field.getKey(), field.getValue(), fields);
      }
    }
    return fields;
  }

  private void collect(
      List<String> parent, String name, JsonNode value, Map<List<String>, JsonNode> into) {
    List<String> path = with(parent, "f:" + name);
    if (value instanceof ObjectNode object && !object.isEmpty()) {
      object.properties().forEach(field -> collect(path, field.getKey(), field.getValue(), into));
    } else if (value instanceof ArrayNode list && !list.isEmpty() && !custom) {
      elements(path, name, list, into);
    } else if (!value.isNull()) {
      into.put(path, value);
    }
  }

  private void elements(
      List<String> path, String name, ArrayNode list, Map<List<String>, JsonNode> into) {
    String key = Patches.mergeKey(name, list, list);
    if (Patches.isSet(name)) {
      list.forEach(value -> into.put(with(path, "v:" + value), value));
    } else if (key == null) {
      into.put(path, list);
    } else {
      for (JsonNode element : list) {
        List<String> own = with(path, "k:" + Json.object().set(key, element.path(key)));
        into.put(with(own, ITSELF), BooleanNode.TRUE);
        element.properties().forEach(field -> collect(own, field.getKey(), field.getValue(), into));
      }
    }
  }

  private static List<String> with(List<String> path, String segment) {
    List<String> longer = new ArrayList<>(path);
    longer.add(segment);
    return List.copyOf(longer);
  }

  /** Removes the field, and what becomes empty by that. */
  private static void remove(JsonNode node, List<String> path, int at) {
    String segment = path.get(at);
    boolean last = at == path.size() - 1;
    if (node instanceof ObjectNode object) {
      String name = segment.substring(segment.indexOf(':') + 1);
      if (last) {
        object.remove(name);
      } else if (object.has(name)) {
        remove(object.get(name), path, at + 1);
        if (object.get(name).isContainerNode() && object.get(name).isEmpty()) {
          object.remove(name);
        }
      }
    } else if (node instanceof ArrayNode list) {
      for (int i = list.size() - 1; i >= 0; i--) {
        if (!isElement(list.get(i), segment)) {
          continue;
        }
        if (last || path.get(at + 1).equals(ITSELF)) {
          list.remove(i);
        } else {
          remove(list.get(i), path, at + 1);
        }
      }
    }
  }

  private static boolean isElement(JsonNode element, String segment) {
    if (segment.startsWith("v:")) {
      return segment.equals("v:" + element);
    }
    return element instanceof ObjectNode object
        && object.properties().stream()
            .anyMatch(field ->
                segment.equals("k:" + Json.object().set(field.getKey(), field.getValue())));
  }

  private static String described(List<String> path) {
    StringBuilder text = new StringBuilder();
    for (String segment : path) {
      if (segment.startsWith("f:")) {
        text.append('.').append(segment.substring(2));
      } else if (!segment.equals(ITSELF)) {
        text.append('[').append(segment.substring(2)).append(']');
      }
    }
    return text.toString();
  }

  // ---- metadata.managedFields

  private static Map<Manager, Set<List<String>>> owners(ObjectNode object) {
    Map<Manager, Set<List<String>>> owners = new LinkedHashMap<>();
    for (JsonNode entry : object.path("metadata").path(MANAGED)) {
      Set<List<String>> paths = owners.computeIfAbsent(manager(entry), _ -> new HashSet<>());
      read(entry.path("fieldsV1"), List.of(), paths);
    }
    return owners;
  }

  private static Map<Manager, String> times(ObjectNode object) {
    Map<Manager, String> times = new LinkedHashMap<>();
    for (JsonNode entry : object.path("metadata").path(MANAGED)) {
      times.put(manager(entry), entry.path("time").asText());
    }
    return times;
  }

  private static Manager manager(JsonNode entry) {
    return new Manager(
        entry.path("manager").asText(),
        entry.path("operation").asText(),
        entry.path("apiVersion").asText(),
        entry.path("subresource").asText());
  }

  private static void read(JsonNode fields, List<String> path, Set<List<String>> into) {
    for (var field : fields.properties()) {
      List<String> own = with(path, field.getKey());
      if (field.getValue().isEmpty()) {
        into.add(own);
      } else {
        read(field.getValue(), own, into);
      }
    }
  }

  private void write(
      ObjectNode object, Map<Manager, Set<List<String>>> owners, Map<Manager, String> times) {
    ArrayNode entries = Json.array();
    owners.forEach((manager, paths) -> {
      if (paths.isEmpty()) {
        return;
      }
      ObjectNode entry =
          entries
              .addObject()
              .put("manager", manager.name())
              .put("operation", manager.operation())
              .put("apiVersion", manager.apiVersion())
              .put("time", times.getOrDefault(manager, now))
              .put("fieldsType", "FieldsV1");
      ObjectNode fields = entry.putObject("fieldsV1");
      Map<String, List<String>> sorted = new TreeMap<>();
      paths.forEach(path -> sorted.put(path.toString(), path));
      for (List<String> path : sorted.values()) {
        ObjectNode place = fields;
        for (String segment : path) {
          place = Json.child(place, segment);
        }
      }
      if (!manager.subresource().isEmpty()) {
        entry.put("subresource", manager.subresource());
      }
    });
    if (entries.isEmpty()) {
      Json.child(object, "metadata").remove(MANAGED);
    } else {
      Json.child(object, "metadata").set(MANAGED, entries);
    }
  }
}
