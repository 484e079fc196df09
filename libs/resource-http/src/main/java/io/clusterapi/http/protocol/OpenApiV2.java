package io.clusterapi.http.protocol;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;

/**
 * The OpenAPI v2 document, made from that of version 3. Older versions of kubectl validate, explain
 * and look for dry run in it; client-go's schema call, which Argo CD makes, knows no other.
 *
 * <p>Version 2 has no word for "null", "one of" or "anything": as in Kubernetes a schema that needs
 * one says nothing about its values.
 */
public final class OpenApiV2 {
  /** What the protobuf form is called in answers. */
  public static final String PROTOBUF_TYPE =
      "application/com.github.proto-openapi.spec.v2.v1.0+protobuf";

  /** What client-go asks for. It is no valid media type, so nothing is answered with it. */
  private static final String PROTOBUF_ALIAS =
      "application/com.github.proto-openapi.spec.v2@v1.0+protobuf";

  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final String DEFINITIONS = "#/definitions/";
  private static final List<String> KEPT_OF_OPERATIONS =
      List.of(
          "operationId",
          "tags",
          "x-kubernetes-action",
          "x-kubernetes-group-version-kind",
          "summary");

  private OpenApiV2() {}

  /**
   * Whether protobuf is wanted rather than JSON.
   *
   * @param accept the Accept header, null for none
   * @throws ApiFailure 406 when it is neither
   */
  public static boolean wantsProtobuf(String accept) {
    if (accept == null || accept.isBlank()) {
      return false;
    }
    for (String clause : accept.split(",")) {
      String type = clause.split(";")[0].strip();
      switch (type) {
        case PROTOBUF_TYPE, PROTOBUF_ALIAS:
          return true;
        case "application/json", "application/*", "*/*":
          return false;
        default:
          break;
      }
    }
    throw ApiFailure.notAcceptable(accept);
  }

  /** The protobuf form of a document. */
  public static byte[] protobuf(ObjectNode document) {
    return OpenApiProtobuf.document(document);
  }

  /**
   * The document.
   *
   * @param whole OpenAPI v3 document of all kinds
   */
  static ObjectNode of(ObjectNode whole) {
    ObjectNode document = JSON.objectNode();
    document.put("swagger", "2.0");
    document.set("info", whole.path("info"));
    ObjectNode paths = document.putObject("paths");
    whole.path("paths").properties().forEach(path -> paths.set(path.getKey(), path(path)));
    ObjectNode definitions = document.putObject("definitions");
    for (Map.Entry<String, JsonNode> schema : whole.at("/components/schemas").properties()) {
      definitions.set(schema.getKey(), schema(schema.getValue()));
    }
    return document;
  }

  private static ObjectNode schema(JsonNode version3) {
    ObjectNode schema = JSON.objectNode();
    boolean anything =
        version3.path("nullable").asBoolean()
            || version3.path("x-kubernetes-preserve-unknown-fields").asBoolean();
    for (Map.Entry<String, JsonNode> field : version3.properties()) {
      JsonNode value = field.getValue();
      switch (field.getKey()) {
        case "nullable", "anyOf", "oneOf", "not" -> {
          // Version 2 does not know them.
        }
        case "required" -> {
          // Old kubectl would refuse what a user leaves out and admission fills in.
        }
        case "$ref" -> schema.put("$ref", reference(value));
        case "type" -> {
          if (!anything && !version3.path("x-kubernetes-int-or-string").asBoolean()) {
            schema.set("type", value);
          }
        }
        case "properties" -> {
          if (!anything) {
            ObjectNode properties = schema.putObject("properties");
            value.properties().forEach(it -> properties.set(it.getKey(), schema(it.getValue())));
          }
        }
        case "items", "additionalProperties" -> {
          if (!anything) {
            schema.set(field.getKey(), value.isObject() ? schema(value) : value);
          }
        }
        case "allOf" -> {
          ArrayNode all = schema.putArray("allOf");
          value.forEach(part -> all.add(schema(part)));
        }
        default -> schema.set(field.getKey(), value);
      }
    }
    return schema;
  }

  private static String reference(JsonNode version3) {
    return DEFINITIONS + version3.asText().substring(version3.asText().lastIndexOf('/') + 1);
  }

  private static ObjectNode path(Map.Entry<String, JsonNode> version3) {
    ObjectNode path = JSON.objectNode();
    for (Map.Entry<String, JsonNode> field : version3.getValue().properties()) {
      path.set(
          field.getKey(),
          field.getKey().equals("parameters")
              ? parameters(field.getValue())
              : operation(field.getValue()));
    }
    return path;
  }

  private static ObjectNode operation(JsonNode version3) {
    ObjectNode operation = JSON.objectNode();
    for (String field : KEPT_OF_OPERATIONS) {
      if (version3.has(field)) {
        operation.set(field, version3.get(field));
      }
    }
    operation.putArray("produces").add("application/json").add("application/yaml");
    ArrayNode parameters = parameters(version3.path("parameters"));
    JsonNode bodies = version3.at("/requestBody/content");
    if (!bodies.isEmpty()) {
      bodies.fieldNames().forEachRemaining(operation.putArray("consumes")::add);
      ObjectNode body = parameters.addObject().put("name", "body").put("in", "body");
      body.set("required", version3.at("/requestBody/required"));
      // Version 2 has one schema for all media types.
      List<JsonNode> schemas =
          bodies.valueStream().map(media -> media.path("schema")).distinct().toList();
      body.set("schema", schemas.size() == 1 ? schema(schemas.getFirst()) : JSON.objectNode());
    }
    if (!parameters.isEmpty()) {
      operation.set("parameters", parameters);
    }
    ObjectNode responses = operation.putObject("responses");
    for (Map.Entry<String, JsonNode> response : version3.path("responses").properties()) {
      ObjectNode node = responses.putObject(response.getKey());
      node.set("description", response.getValue().path("description"));
      JsonNode answered = response.getValue().at("/content/application~1json/schema");
      if (answered.isObject()) {
        node.set("schema", schema(answered));
      }
    }
    return operation;
  }

  private static ArrayNode parameters(JsonNode version3) {
    ArrayNode parameters = JSON.arrayNode();
    for (JsonNode parameter : version3) {
      ObjectNode node = parameters.addObject();
      for (String field : List.of("name", "in", "required")) {
        if (parameter.has(field)) {
          node.set(field, parameter.get(field));
        }
      }
      node.set("type", parameter.at("/schema/type"));
    }
    return parameters;
  }
}
