package io.clusterapi.e2e.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.SelfReviews;
import io.clusterapi.gateway.installation.InstallationKinds;
import io.clusterapi.http.protocol.Discovery;
import io.clusterapi.http.protocol.OpenApi;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Routes and fields, from the OpenAPI document of a gateway with all providers. */
final class ApiSurface {
  private static final JsonNode DOCUMENT = readDocument();

  private ApiSurface() {}

  private static JsonNode readDocument() {
    List<Kind> kinds = Stream.concat(Kinds.all().stream(), InstallationKinds.ALL.stream()).toList();
    Discovery discovery = new Discovery(kinds).addEvents();
    SelfReviews.describe(discovery);
    return new OpenApi(kinds, discovery, _ -> true).whole();
  }

  static ObjectNode routes() {
    ObjectNode routes = JsonNodeFactory.instance.objectNode();
    for (var path : DOCUMENT.get("paths").properties()) {
      // Grouped by resource, the routes of most kinds are equal and are recorded once.
      String name = path.getKey();
      int split = name.contains("/{name}") ? name.indexOf("/{name}") : name.length();
      ObjectNode resource = routes.withObjectProperty(name.substring(0, split));
      for (var method : path.getValue().properties()) {
        if (method.getValue().isObject()) {
          String key = name.substring(split) + " " + method.getKey().toUpperCase(Locale.ROOT);
          describe(method.getValue(), resource.putObject(key.strip()));
        }
      }
    }
    return routes;
  }

  private static void describe(JsonNode operation, ObjectNode route) {
    for (JsonNode parameter : operation.path("parameters")) {
      route.withArrayProperty("query").add(parameter.get("name"));
    }
    operation
        .at("/requestBody/content")
        .forEachEntry((type, _) -> route.withArrayProperty("accepts").add(type));
    if (operation.at("/requestBody/required").asBoolean()) {
      route.putArray("required").add("a body");
    }
    if (!operation.has("security")) {
      route.put("authenticated", true);
    }
    for (var response : operation.get("responses").properties()) {
      if (!response.getKey().equals("default")) {
        ArrayNode returns = route.withArrayProperty("returns").add(response.getKey());
        response.getValue().path("content").fieldNames().forEachRemaining(returns::add);
      }
    }
  }

  static ObjectNode fields() {
    ObjectNode types = JsonNodeFactory.instance.objectNode();
    JsonNode schemas = DOCUMENT.at("/components/schemas");
    for (var schema : schemas.properties()) {
      String name = schema.getKey();
      boolean listOfKind =
          name.endsWith("List")
              && schemas
                  .path(name.replaceFirst("List$", ""))
                  .has("x-kubernetes-group-version-kind");
      if (!listOfKind) {
        types.set(name, field(schema.getValue()));
      }
    }
    return types;
  }

  static ObjectNode field(JsonNode schema) {
    ObjectNode field = JsonNodeFactory.instance.objectNode();
    schema.forEachEntry((keyword, value) -> {
      switch (keyword) {
        case "description", "x-kubernetes-group-version-kind" -> {}
        case "properties" ->
            value.forEachEntry((name, child) -> field.set("." + name, field(child)));
        case "items" -> field.set("[]", field(value));
        case "additionalProperties" -> field.set(".*", field(value));
        case "required", "enum" -> field.set(keyword, value.deepCopy());
        case "$ref" -> field.put("type", value.asText().replaceFirst(".*\\.", ""));
        default ->
            field.set(keyword, value.isValueNode() ? value : field.textNode(value.toString()));
      }
    });
    // Its children tell that a field is an object or an array.
    return field.valueStream().anyMatch(JsonNode::isObject) ? field.without("type") : field;
  }
}
