package io.clusterapi.simulator.workload.kubelet;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectKey;
import io.clusterapi.simulator.workload.store.ObjectStore;
import io.clusterapi.simulator.workload.store.StoredObject;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What the ConfigMaps and Secrets of a namespace hold. */
final class Configuration {
  private final ObjectStore store;
  private final String namespace;

  Configuration(ObjectStore store, String namespace) {
    this.store = store;
    this.namespace = namespace;
  }

  /**
   * The entries of a ConfigMap or Secret; none when it is absent and optional.
   *
   * @param kind {@code configmap} or {@code secret}
   */
  Map<String, byte[]> entries(String kind, String name, boolean optional) throws NotYetException {
    Optional<StoredObject> found = store.get(ObjectKey.core(kind + "s", namespace, name));
    if (found.isEmpty()) {
      if (optional) {
        return Map.of();
      }
      throw new NotYetException(kind + " \"" + name + "\" not found");
    }
    JsonNode object = found.get().node();
    Map<String, byte[]> entries = new TreeMap<>();
    boolean secret = kind.equals("secret");
    for (var entry : object.path("data").properties()) {
      String text = entry.getValue().asText();
      entries.put(
          entry.getKey(),
          secret ? Base64.getMimeDecoder().decode(text) : text.getBytes(StandardCharsets.UTF_8));
    }
    for (var entry : object.path("binaryData").properties()) {
      entries.put(entry.getKey(), Base64.getMimeDecoder().decode(entry.getValue().asText()));
    }
    return Collections.unmodifiableMap(entries);
  }

  /** The value that a reference to a key names; empty when it is absent and optional. */
  Optional<String> value(String kind, JsonNode reference) throws NotYetException {
    String name = reference.path("name").asText();
    String key = reference.path("key").asText();
    boolean optional = reference.path("optional").asBoolean();
    byte[] value = entries(kind, name, optional).get(key);
    if (value == null && !optional) {
      throw new NotYetException(
          "couldn't find key " + key + " in " + kind + " " + namespace + "/" + name);
    }
    return Optional.ofNullable(value).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
  }

  /**
   * The files that a volume source makes of the entries: all, or the listed ones at their paths.
   */
  Map<String, byte[]> files(String kind, String name, JsonNode source) throws NotYetException {
    Map<String, byte[]> entries = entries(kind, name, source.path("optional").asBoolean());
    if (source.path("items").isEmpty()) {
      return entries;
    }
    Map<String, byte[]> chosen = new TreeMap<>();
    for (JsonNode item : Json.stream(source.path("items")).toList()) {
      byte[] value = entries.get(item.path("key").asText());
      if (value != null) {
        chosen.put(item.path("path").asText(), value);
      } else if (!source.path("optional").asBoolean()) {
        throw new NotYetException(
            "references non-existent " + kind + " key: " + item.path("key").asText());
      }
    }
    return chosen;
  }
}
