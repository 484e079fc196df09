package io.clusterapi.model.ignition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Converts Ignition 2.3 to Ignition 3. Version 2 applies entries in order, so a later one changes
 * an earlier one. Version 3 refuses two entries of one name, so this class merges them.
 */
public final class Ignition3 {
  /** The fields that identify an entry of a list; the first one that is set counts. */
  private static final Map<String, List<String>> KEYS =
      Map.of(
          "units", List.of("name"),
          "dropins", List.of("name"),
          "users", List.of("name"),
          "groups", List.of("name"),
          "raid", List.of("name"),
          "disks", List.of("device"),
          "filesystems", List.of("device"),
          "partitions", List.of("number", "label"),
          "merge", List.of("source"),
          "certificateAuthorities", List.of("source"));

  /** Lists of texts to which a later entry adds. A later entry replaces the other lists. */
  private static final Set<String> SETS = Set.of("sshAuthorizedKeys", "groups");

  private Ignition3() {}

  /** Whether a value of the field {@code ignition.version} asks for Ignition 3. */
  public static boolean isMeantBy(String version) {
    return version != null && version.startsWith("3.");
  }

  /**
   * @param version such as {@code 3.3.0}
   */
  public static ObjectNode of(ObjectNode version2, String version) {
    ObjectNode config = version2.deepCopy();
    ObjectNode ignition = config.withObjectProperty("ignition").put("version", version);
    if (ignition.get("config") instanceof ObjectNode others && others.has("append")) {
      others.set("merge", others.remove("append"));
    }
    ObjectNode storage = config.withObjectProperty("storage");
    config.path("networkd").path("units").forEach(unit -> addNetworkFiles(unit, storage));
    config.remove("networkd");
    if (storage.has("filesystems")) {
      JsonNode named = storage.get("filesystems");
      ArrayNode mounts = storage.putArray("filesystems");
      named.forEach(filesystem -> mounts.add(filesystem.path("mount")));
    }
    convertNodes(storage);
    mergeEntries(config);
    return config;
  }

  private static void addNetworkFiles(JsonNode unit, ObjectNode storage) {
    String path = "/etc/systemd/network/" + unit.path("name").asText();
    addFile(path, unit, storage);
    unit.path("dropins")
        .forEach(dropin -> addFile(path + ".d/" + dropin.path("name").asText(), dropin, storage));
  }

  private static void addFile(String path, JsonNode unit, ObjectNode storage) {
    if (unit.has("contents")) {
      storage
          .withArrayProperty("files")
          .addObject()
          .put("path", path)
          .put("mode", 0644)
          .putObject("contents")
          .put("source", DataUrls.of(unit.get("contents").asText()));
    }
  }

  /** The last entry for a path wins, in version 2's order: folders, files, links. */
  private static void convertNodes(ObjectNode storage) {
    record Entry(String list, ObjectNode node) {}
    Map<String, Entry> byPath = new LinkedHashMap<>();
    for (String list : List.of("directories", "files", "links")) {
      for (JsonNode given : storage.path(list)) {
        ObjectNode node = ((ObjectNode) given).without("filesystem");
        String path = clean(node.path("path").asText());
        node.put("path", path);
        Entry earlier = byPath.get(path);
        if (list.equals("files")) {
          convertFile(node, earlier != null && earlier.list().equals(list) ? earlier.node() : null);
        }
        byPath.put(path, new Entry(list, node));
      }
      storage.remove(list);
    }
    byPath.values().forEach(entry -> storage.withArrayProperty(entry.list()).add(entry.node()));
  }

  /** Ignition 3 refuses a path with a final or a double slash. */
  private static String clean(String path) {
    return path.replaceAll("/(\\./|/)+", "/").replaceFirst("(?<=.)/$", "");
  }

  private static void convertFile(ObjectNode file, ObjectNode earlier) {
    boolean appends = file.path("append").asBoolean();
    file.remove("append");
    if (!appends) {
      file.put("overwrite", file.path("overwrite").asBoolean(true));
      return;
    }
    JsonNode addition = file.remove("contents");
    if (earlier != null) {
      earlier.properties().forEach(field -> file.putIfAbsent(field.getKey(), field.getValue()));
    }
    file.withArrayProperty("append").add(addition);
  }

  private static void mergeEntries(ObjectNode object) {
    for (Map.Entry<String, JsonNode> field : object.properties()) {
      if (field.getValue() instanceof ObjectNode child) {
        mergeEntries(child);
      } else if (field.getValue() instanceof ArrayNode list) {
        if (list.path(0).isTextual() && SETS.contains(field.getKey())) {
          Set<JsonNode> seen = new HashSet<>();
          list.removeIf(text -> !seen.add(text));
        } else if (KEYS.containsKey(field.getKey())) {
          mergeList(list, KEYS.get(field.getKey()));
        }
      }
    }
  }

  private static void mergeList(ArrayNode list, List<String> keys) {
    Map<String, ObjectNode> merged = new LinkedHashMap<>();
    for (JsonNode entry : list) {
      String identity =
          keys.stream()
              .filter(
                  key -> entry.has(key) && !(entry.get(key).isInt() && entry.get(key).asInt() == 0))
              .map(key -> key + "=" + entry.get(key).asText())
              .findFirst()
              .orElse("");
      merged.merge(identity, (ObjectNode) entry, Ignition3::overlay);
    }
    merged.values().forEach(Ignition3::mergeEntries);
    list.removeAll().addAll(merged.values());
  }

  private static ObjectNode overlay(ObjectNode earlier, ObjectNode later) {
    for (Map.Entry<String, JsonNode> field : later.properties()) {
      String name = field.getKey();
      if (field.getValue() instanceof ArrayNode more
          && (KEYS.containsKey(name) || SETS.contains(name))) {
        earlier.withArrayProperty(name).addAll(more);
      } else {
        earlier.set(name, field.getValue());
      }
    }
    return earlier;
  }
}
