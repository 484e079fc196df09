package io.clusterapi.e2e.fault.input.growth;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Schemas;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A list, map or string in the schema of a kind.
 *
 * @param path names of fields, {@link #ITEM} and {@link #ENTRY}
 */
record SchemaField(Kind kind, List<String> path, JsonNode schema) {
  static final String ITEM = "[]";
  static final String ENTRY = "{}";

  static List<SchemaField> all() {
    List<SchemaField> fields = new ArrayList<>();
    for (Kind kind : Kinds.all()) {
      new SchemaField(kind, List.of(), Schemas.of(kind).document()).collect(fields);
    }
    return fields;
  }

  private void collect(List<SchemaField> into) {
    if (!path.isEmpty() && !repeatsMetadata() && (isList() || isMap() || isString())) {
      into.add(this);
    }
    schema.path("properties").forEachEntry((name, child) -> below(name, child).collect(into));
    if (isList()) {
      below(ITEM, items()).collect(into);
    } else if (schema.path("additionalProperties").isObject()) {
      below(ENTRY, items()).collect(into);
    }
  }

  /** All kinds have the same schema for metadata. Their own rules read only a part of it. */
  private boolean repeatsMetadata() {
    return path.get(0).equals("metadata")
        && !kind.kind().equals("Cluster")
        && !(path.size() == 2 && List.of("name", "labels", "annotations").contains(path.get(1)));
  }

  private SchemaField below(String step, JsonNode child) {
    return new SchemaField(kind, Stream.concat(path.stream(), Stream.of(step)).toList(), child);
  }

  boolean isList() {
    return schema.path("type").asText().equals("array");
  }

  /** A free-form value counts as a map. */
  boolean isMap() {
    return schema.has("additionalProperties")
        || schema.path("x-kubernetes-preserve-unknown-fields").asBoolean();
  }

  boolean isString() {
    return schema.path("type").asText().equals("string")
        || schema.path("x-kubernetes-int-or-string").asBoolean();
  }

  JsonNode items() {
    return schema.path(isList() ? "items" : "additionalProperties");
  }

  boolean isInStatus() {
    return kind.statusSubresource() && path.getFirst().equals("status");
  }

  /**
   * Fields of the same type take the same path through parsing, merging and the schema's checks.
   */
  String type() {
    String own = isList() ? "list" : isMap() ? "map" : "string";
    return String.join(
            " ",
            own,
            schema.path("x-kubernetes-list-type").asText().replace("atomic", ""),
            items().path("type").asText(),
            schema.path("format").asText(),
            schema.has("pattern") ? "pattern" : "",
            schema.has("enum") ? "enum" : "")
        .replaceAll(" +", " ")
        .strip();
  }

  @Override
  public String toString() {
    return kind.kind() + " " + String.join(".", path);
  }
}
