package io.clusterapi.simulator.azure.aks;

import static io.clusterapi.simulator.azure.aks.Refusals.requireParameter;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.workload.store.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** How AKS joins a request, the stored document and its defaults. */
final class Fields {
  private static final JsonNode DEFAULTS = readDefaults();

  /** A request replaces these objects. It is merged into all others. */
  private static final Set<String> REPLACED =
      Set.of(
          "tags",
          "nodeLabels",
          "addonProfiles",
          "userAssignedIdentities",
          "autoScalerProfile",
          "advancedNetworking",
          "serviceMeshProfile");

  /** An empty text is a value in these objects. */
  private static final Set<String> MAPS = Set.of("tags", "nodeLabels", "config");

  private Fields() {}

  private static JsonNode readDefaults() {
    try (InputStream in = Fields.class.getResourceAsStream("defaults.yaml")) {
      return Json.read(in.readAllBytes(), true);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static JsonNode of(Resource resource) {
    return resource.shown().path("properties");
  }

  static Resource edit(Resource resource, Consumer<ObjectNode> change) {
    return resource.with(shown -> change.accept(shown.withObjectProperty("properties")));
  }

  static boolean isStopped(JsonNode properties) {
    return properties.at("/powerState/code").asText().equals("Stopped");
  }

  /**
   * An omitted field, a null and an empty text keep the stored value. An empty list or map ends it.
   */
  static ObjectNode merge(JsonNode stored, JsonNode sent) {
    ObjectNode merged = stored.isObject() ? stored.deepCopy() : object();
    for (Map.Entry<String, JsonNode> field : sent.properties()) {
      String name = field.getKey();
      JsonNode value = field.getValue();
      boolean replaced = REPLACED.contains(name) || MAPS.contains(name);
      if (value.isNull() || "".equals(value.textValue())) {
        continue;
      }
      if ((value.isArray() || replaced) && value.isEmpty()) {
        merged.remove(name);
      } else if (value.isObject() && !MAPS.contains(name)) {
        merged.set(name, merge(replaced ? object() : merged.path(name), value));
      } else {
        merged.set(name, value.deepCopy());
      }
    }
    return merged;
  }

  /** Adds the missing fields of a section of {@code defaults.yaml}. */
  static void fill(ObjectNode document, String section) {
    fill(document, DEFAULTS.required(section));
  }

  static void fill(ObjectNode document, JsonNode defaults) {
    for (Map.Entry<String, JsonNode> field : defaults.properties()) {
      if (document.get(field.getKey()) instanceof ObjectNode inner) {
        fill(inner, field.getValue());
      } else {
        document.putIfAbsent(field.getKey(), field.getValue().deepCopy());
      }
    }
  }

  /** Gives a choice AKS' spelling, and refuses an unknown choice. */
  static void spell(JsonNode parent, String field, String... choices) {
    if (parent.has(field)) {
      Optional<String> known =
          Stream.of(choices).filter(parent.get(field).asText()::equalsIgnoreCase).findFirst();
      requireParameter(known.isPresent(), field);
      ((ObjectNode) parent).put(field, known.orElseThrow());
    }
  }

  static void spellTime(JsonNode parent, String field) {
    if (parent.has(field)) {
      try {
        ((ObjectNode) parent).put(field, Instant.parse(parent.get(field).asText()).toString());
      } catch (DateTimeException _) {
        requireParameter(false, field);
      }
    }
  }

  /** AKS writes this step of most IDs in lower case. */
  static String spellId(String id) {
    return id.replace("/resourceGroups/", "/resourcegroups/");
  }

  /** The same GUID for the same text. */
  static String guid(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
  }
}
