package io.clusterapi.http.protocol;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.protocol.Discovery.Resource;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes the paths of one OpenAPI document. Equal parts share their nodes. */
final class OpenApiPaths {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final JsonNode WRITTEN = OpenApi.readFile("routes.yaml");
  private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");
  private static final String JSON = "application/json";
  private static final String YAML = "application/yaml";

  private static final String SELECT = "labelSelector fieldSelector ";
  private static final String WATCH = "watch resourceVersion timeoutSeconds allowWatchBookmarks ";
  private static final String WRITE = "dryRun fieldManager fieldValidation ";
  private static final String DELETE =
      "dryRun propagationPolicy orphanDependents gracePeriodSeconds ";

  private final ObjectNode paths;
  private final OpenApiSchemas schemas;
  private final boolean forKubectl;
  private final Map<String, JsonNode> shared = new HashMap<>();

  /**
   * @param forKubectl leaves out strategic merge patches. kubectl would compute them from schemas
   *     without merge keys, and {@code kubectl apply} would remove no entry of a list
   */
  OpenApiPaths(ObjectNode paths, OpenApiSchemas schemas, boolean forKubectl) {
    this.paths = paths;
    this.schemas = schemas;
    this.forKubectl = forKubectl;
  }

  /** Adds the routes of {@code routes.yaml} that have a wanted path. */
  void addWritten(Predicate<String> wanted) {
    for (JsonNode route : WRITTEN.get("routes")) {
      String[] words = route.get("route").asText().split(" ", 2);
      if (wanted.test(words[1])) {
        fill(add(words[0].toLowerCase(Locale.ROOT), words[1], route.get("id").asText()), route);
      }
    }
  }

  private void fill(Operation operation, JsonNode route) {
    route.path("query").forEach(name -> operation.query(name.asText()));
    if (route.has("body")) {
      operation.takes(content(schemas.named(route.get("body").asText()), JSON), true);
    }
    ObjectNode answer =
        route.has("answer")
            ? content(schemas.named(route.get("answer").asText()), route.path("type").asText(JSON))
            : NODES.objectNode();
    route
        .path("also")
        .forEachEntry((type, name) -> answer.setAll(content(schemas.named(name.asText()), type)));
    for (JsonNode code : route.has("codes") ? route.get("codes") : NODES.arrayNode().add(200)) {
      operation.answers(code.asInt(), code.asInt() == 304 ? NODES.objectNode() : answer);
    }
    if (route.has("open")) {
      operation.node.putArray("security");
    }
  }

  /** Adds each verb that discovery offers for a resource and its subresources. */
  void addResource(String groupVersion, Resource resource) {
    Discovery.Response type = resource.response();
    String all =
        "/"
            + groupVersion
            + (resource.namespaced() ? "/namespaces/{namespace}/" : "/")
            + resource.name();
    // Two groups have a kind Event.
    String id = (type.group().equals(Events.GROUP) ? "Events" : "") + type.kind() + type.version();
    for (String verb : resource.verbs()) {
      boolean ofAll = Set.of("list", "create", "deletecollection").contains(verb);
      addVerb(verb, new Target(ofAll ? all : all + "/{name}", id, resource, resource));
    }
    if (resource.namespaced() && resource.verbs().contains("list")) {
      addVerb(
          "list",
          new Target(
              "/" + groupVersion + "/" + resource.name(),
              id + "ForAllNamespaces",
              resource,
              resource));
    }
    for (Resource part : resource.subresources()) {
      String suffix =
          part.name().substring(0, 1).toUpperCase(Locale.ROOT) + part.name().substring(1);
      part.verbs()
          .forEach(verb ->
              addVerb(
                  verb, new Target(all + "/{name}/" + part.name(), id + suffix, resource, part)));
    }
  }

  /** A resource, or a subresource of its parent. */
  private record Target(String path, String id, Resource parent, Resource resource) {
    boolean isWhole() {
      return parent.equals(resource);
    }

    /** False for a Scale. */
    boolean hasOwnKind() {
      return parent.response().equals(resource.response());
    }

    /** False for reviews and tokens. */
    boolean isStored() {
      return !resource.verbs().equals(List.of("create"));
    }
  }

  private void addVerb(String verb, Target target) {
    Discovery.Response type = target.resource().response();
    ObjectNode schema = schemas.of(type, target.hasOwnKind());
    ObjectNode object = content(schema, JSON, YAML);
    switch (verb) {
      case "watch" -> {
        // It is a parameter of a list.
      }
      case "list" ->
          add("get", verb, target)
              .query(SELECT + WATCH + "includeObject")
              .query(type.kind().equals("Event") ? "" : "resourceVersionMatch sendInitialEvents")
              .query("limit continue")
              .answers(200, withWatch(listContent(type)));
      case "get" -> addGet(target, object);
      case "create" ->
          add("post", "post", target)
              .query(target.isStored() ? WRITE : target.isWhole() ? "" : "dryRun")
              .takes(object, true)
              .answers(201, target.isStored() ? object : content(schema, JSON));
      case "update" ->
          add("put", "put", target).query(WRITE).takes(object, true).answers(200, object);
      case "patch" -> addPatch(target, object);
      case "delete" -> {
        // Finalizers keep an object. Generated clients try the choices in this order.
        ObjectNode either = NODES.objectNode();
        either.putArray("anyOf").add(schemas.named("Status")).add(schema);
        addDelete(verb, target)
            .query("preconditions.uid preconditions.resourceVersion")
            .answers(200, content(either, JSON, YAML));
      }
      case "deletecollection" ->
          addDelete(verb, target)
              .query(SELECT + "limit continue includeObject")
              .answers(200, listContent(type));
      default -> throw new IllegalStateException("OpenAPI has no operation for the verb " + verb);
    }
  }

  private void addGet(Target target, ObjectNode object) {
    Operation get = add("get", "get", target);
    if (target.hasOwnKind()) {
      get.query("includeObject");
      withShapes(object, "PartialObjectMetadata");
    }
    if (target.isWhole()) {
      get.query(WATCH);
      withWatch(object);
    }
    get.answers(200, object);
  }

  private void addPatch(Target target, ObjectNode object) {
    Operation patch = add("patch", "patch", target).query(WRITE).answers(200, object);
    ObjectNode bodies = content(schemas.named("MergePatch"), "application/merge-patch+json");
    // RFC 6902 defines this body. With its schema, each patch of a generated Python client fails.
    bodies.putObject("application/json-patch+json");
    if (!forKubectl) {
      bodies.setAll(
          content(schemas.named("StrategicMergePatch"), "application/strategic-merge-patch+json"));
    }
    if (target.hasOwnKind()) {
      bodies.setAll(content(schemas.named("AnyObject"), "application/apply-patch+yaml"));
      patch.query("force");
    }
    if (target.isWhole()) {
      patch.answers(201, object);
    }
    patch.takes(bodies, true);
  }

  private Operation addDelete(String verb, Target target) {
    return add("delete", verb, target)
        .query(DELETE)
        .takes(content(schemas.named("DeleteOptions"), JSON, YAML), false);
  }

  private ObjectNode listContent(Discovery.Response type) {
    return withShapes(content(schemas.listOf(type), JSON, YAML), "PartialObjectMetadataList");
  }

  private ObjectNode withShapes(ObjectNode content, String partial) {
    for (String shape : List.of("Table", partial)) {
      content.setAll(content(schemas.named(shape), JSON + ";as=" + shape + ";g=meta.k8s.io;v=v1"));
    }
    return content;
  }

  private ObjectNode withWatch(ObjectNode content) {
    return content.setAll(content(schemas.named("WatchEvent"), JSON + ";stream=watch"));
  }

  private ObjectNode content(JsonNode schema, String... types) {
    JsonNode media =
        shared.computeIfAbsent(schema.toString(), _ -> NODES.objectNode().set("schema", schema));
    ObjectNode content = NODES.objectNode();
    Stream.of(types).forEach(type -> content.set(type, media));
    return content;
  }

  private Operation add(String method, String action, Target target) {
    Operation operation = add(method, target.path(), action + target.id());
    operation
        .node
        .put("x-kubernetes-action", action)
        .set("x-kubernetes-group-version-kind", target.resource().response().toJson());
    return operation;
  }

  private Operation add(String method, String path, String id) {
    if (!paths.has(path)) {
      ObjectNode item = paths.putObject(path);
      VARIABLE
          .matcher(path)
          .results()
          .forEach(name ->
              item.withArrayProperty("parameters")
                  .add(parameter(name.group(1), "path", "string").put("required", true)));
    }
    ObjectNode node = paths.withObjectProperty(path).putObject(method).put("operationId", id);
    node.putArray("tags").add(ApiPath.parse(path).map(ApiPath::apiVersion).orElse("gateway"));
    node.putObject("responses")
        .putObject("default")
        .put("description", "The request was rejected or failed")
        .set("content", content(schemas.named("Status"), JSON, YAML));
    return new Operation(node);
  }

  private ObjectNode parameter(String name, String place, String type) {
    return NODES.objectNode().put("name", name).put("in", place).set("schema", schemas.named(type));
  }

  private JsonNode queryParameter(String name) {
    JsonNode written = WRITTEN.get("parameters").required(name);
    return parameter(name, "query", written.get(0).asText()).set("description", written.get(1));
  }

  private final class Operation {
    private final ObjectNode node;

    Operation(ObjectNode node) {
      this.node = node;
    }

    /** Takes names with spaces between them. kubectl follows no reference to a parameter. */
    Operation query(String names) {
      Stream.of(names.split(" "))
          .filter(name -> !name.isEmpty())
          .forEach(name ->
              node.withArrayProperty("parameters")
                  .add(shared.computeIfAbsent(name, OpenApiPaths.this::queryParameter)));
      return this;
    }

    Operation takes(ObjectNode content, boolean required) {
      node.putObject("requestBody").put("required", required).set("content", content);
      return this;
    }

    Operation answers(int code, ObjectNode content) {
      ObjectNode response = node.withObjectProperty("responses").putObject(Integer.toString(code));
      response.put("description", HttpResponseStatus.valueOf(code).reasonPhrase());
      if (!content.isEmpty()) {
        response.set("content", content);
      }
      return this;
    }
  }
}
