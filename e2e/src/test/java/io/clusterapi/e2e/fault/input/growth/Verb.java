package io.clusterapi.e2e.fault.input.growth;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.conversion.ConversionRefused;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The ways to write an object over HTTP. */
enum Verb {
  CREATE("POST", "application/json"),
  CREATE_FROM_YAML("POST", "application/yaml"),
  CREATE_OLDER_VERSION("POST", "application/json"),
  REPLACE("PUT", "application/json"),
  JSON_PATCH("PATCH", "application/json-patch+json"),
  MERGE_PATCH("PATCH", "application/merge-patch+json"),
  STRATEGIC_PATCH("PATCH", "application/strategic-merge-patch+json"),
  APPLY("PATCH", "application/apply-patch+yaml");

  record Request(String method, String path, String type, String body) {}

  private final String method;
  private final String type;

  Verb(String method, String type) {
    this.method = method;
    this.type = type;
  }

  /** The verbs that reach a field. A creation drops the status. */
  static List<Verb> of(SchemaField field) {
    return Stream.of(values())
        .filter(verb -> !verb.creates() || !field.isInStatus())
        .filter(verb -> verb != CREATE_OLDER_VERSION || findOlder(field.kind()).isPresent())
        .toList();
  }

  boolean creates() {
    return method.equals("POST");
  }

  /**
   * @param version the resource version of the stored object
   */
  Request request(FilledField filled, String name, String version) {
    Kind kind = filled.field().kind();
    String json = filled.json(name);
    if (this == CREATE_OLDER_VERSION) {
      return convert(kind, json).orElseGet(() -> CREATE.request(filled, name, version));
    }
    String body =
        switch (this) {
          case CREATE_FROM_YAML -> "---\n" + json;
          case REPLACE ->
              json.replaceFirst(
                  "\"name\":\"" + name + "\"", "$0,\"resourceVersion\":\"" + version + "\"");
          case JSON_PATCH -> "[{\"op\":\"replace\",\"path\":\"\",\"value\":" + json + "}]";
          default -> json;
        };
    String object = creates() ? "" : "/" + name + (filled.field().isInStatus() ? "/status" : "");
    String query = "?fieldManager=growth" + (this == APPLY ? "&force=true" : "");
    return new Request(
        method, collection(kind, kind.storageVersion()) + object + query, type, body);
  }

  /** Empty if the older version cannot express the object. */
  private Optional<Request> convert(Kind kind, String json) {
    String older = findOlder(kind).orElseThrow();
    try {
      ObjectNode object = (ObjectNode) Mapper.json().readTree(json);
      String body = Conversion.to(object, kind.apiVersion(older)).toString();
      return Optional.of(
          new Request(method, collection(kind, older) + "?fieldManager=growth", type, body));
    } catch (ConversionRefused _) {
      return Optional.empty();
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Optional<String> findOlder(Kind kind) {
    return kind.servedVersions().stream()
        .filter(version -> !version.equals(kind.storageVersion()))
        .findFirst();
  }

  static String collection(Kind kind, String version) {
    return "/%s/%s%s/%s"
        .formatted(
            kind.group().isEmpty() ? "api" : "apis",
            kind.apiVersion(version),
            kind.namespaced() ? "/namespaces/" + Samples.NAMESPACE : "",
            kind.plural());
  }
}
