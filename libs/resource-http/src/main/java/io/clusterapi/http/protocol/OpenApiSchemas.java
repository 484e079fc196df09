package io.clusterapi.http.protocol;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Owner;
import io.clusterapi.model.Schemas;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/** Collects the schemas that one OpenAPI document refers to. */
final class OpenApiSchemas {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final JsonNode WRITTEN = OpenApi.readFile("schemas.yaml");
  private static final String TYPE = "x-kubernetes-group-version-kind";

  private final Collection<Kind> kinds;
  private final ObjectNode collected;

  OpenApiSchemas(Collection<Kind> kinds, ObjectNode collected) {
    this.kinds = kinds;
    this.collected = collected;
  }

  /** A plain type, or a reference to a schema of {@code schemas.yaml}. */
  ObjectNode named(String name) {
    return switch (name) {
      case "string", "integer", "boolean" -> JSON.objectNode().put("type", name);
      case "time" -> named("string").put("format", "date-time");
      case "binary" -> named("string").put("format", "binary");
      case "any" -> JSON.objectNode().put("x-kubernetes-preserve-unknown-fields", true);
      case "ObjectMeta" ->
          refer("io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta", Schemas::metadata);
      default ->
          WRITTEN.properties().stream()
              .filter(section -> section.getValue().has(name))
              .findFirst()
              .map(section ->
                  refer(section.getKey() + "." + name, () -> expand(section.getValue().get(name))))
              .orElseThrow(() -> missing(name));
    };
  }

  /**
   * A reference to the schema of a kind.
   *
   * @param claimed whether the schema names its kind. A host has its own schema of a Scale, and
   *     Argo CD refuses a document with two schemas of one kind
   */
  ObjectNode of(Discovery.Response type, boolean claimed) {
    return refer(
        prefix(type) + "." + type.kind(),
        () -> {
          ObjectNode schema =
              kinds.stream()
                  .filter(
                      kind -> kind.group().equals(type.group()) && kind.kind().equals(type.kind()))
                  .findFirst()
                  .map(kind -> describe(kind, type.version()))
                  .orElseGet(() ->
                      expand(
                          WRITTEN
                              .path(prefix(type))
                              .optional(type.kind())
                              .orElseThrow(() -> missing(type.kind()))));
          if (claimed) {
            schema.putArray(TYPE).add(type.toJson());
          }
          return schema;
        });
  }

  ObjectNode listOf(Discovery.Response type) {
    return refer(
        prefix(type) + "." + type.kind() + "List",
        () -> {
          ObjectNode list = JSON.objectNode().put("type", "object");
          list.putArray("required").add("items");
          ObjectNode fields = list.putObject("properties");
          fields.set("apiVersion", named("string"));
          fields.set("kind", named("string"));
          fields.set("metadata", named("ListMeta"));
          fields.putObject("items").put("type", "array").set("items", of(type, true));
          return list;
        });
  }

  private ObjectNode refer(String name, Supplier<JsonNode> schema) {
    if (!collected.has(name)) {
      // Takes the name first, since a schema may refer to itself.
      collected.putNull(name);
      collected.set(name, schema.get());
    }
    return JSON.objectNode().put("$ref", "#/components/schemas/" + name);
  }

  private ObjectNode expand(JsonNode written) {
    if (written.isTextual()) {
      return named(written.asText());
    }
    if (written.isArray()) {
      return JSON.objectNode().put("type", "array").set("items", expand(written.get(0)));
    }
    ObjectNode schema = JSON.objectNode().put("type", "object");
    written.forEachEntry((keyword, value) -> {
      switch (keyword) {
        case "items", "additionalProperties" -> schema.set(keyword, expand(value));
        case "properties" ->
            value.forEachEntry(
                (name, field) -> schema.withObjectProperty(keyword).set(name, expand(field)));
        default -> schema.set(keyword, value);
      }
    });
    return schema;
  }

  private ObjectNode describe(Kind kind, String version) {
    if (kind.owner() == Owner.GATEWAY) {
      return anything("A read-only object that the gateway serves.");
    }
    if (!version.equals(kind.storageVersion())) {
      return anything(
          "%s in the older version %s; see version %s for its fields."
              .formatted(kind.kind(), version, kind.storageVersion()));
    }
    ObjectNode stored = Schemas.of(kind).document();
    ObjectNode schema = JSON.objectNode().setAll(stored);
    ObjectNode fields =
        schema.putObject("properties").setAll((ObjectNode) stored.get("properties"));
    fields.set(
        "apiVersion",
        named("string").put("description", "Group and version: " + kind.apiVersion()));
    fields.set(
        "kind", named("string").put("description", "The kind of the object: " + kind.kind()));
    fields.set("metadata", named("ObjectMeta"));
    return schema;
  }

  private ObjectNode anything(String description) {
    return named("any").put("type", "object").put("description", description);
  }

  /** {@code io.x-k8s.cluster.v1beta2}, as Kubernetes names schemas of custom resources. */
  private static String prefix(Discovery.Response type) {
    List<String> parts = new ArrayList<>(List.of(type.group().split("\\.")));
    Collections.reverse(parts);
    return (type.group().isEmpty() ? "io.k8s.api.core" : String.join(".", parts))
        + "."
        + type.version();
  }

  private static IllegalStateException missing(String name) {
    return new IllegalStateException("the file openapi/schemas.yaml lacks " + name);
  }
}
