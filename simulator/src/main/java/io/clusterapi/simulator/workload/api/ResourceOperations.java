package io.clusterapi.simulator.workload.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.workload.store.FieldOwners;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectKey;
import io.clusterapi.simulator.workload.store.ObjectStore;
import io.clusterapi.simulator.workload.store.Patches;
import io.clusterapi.simulator.workload.store.ResourceType;
import io.clusterapi.simulator.workload.store.ResourceTypes;
import io.clusterapi.simulator.workload.store.StoredObject;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Reading and writing of objects of any resource. */
final class ResourceOperations {
  private static final String UPDATE = "Update";
  private static final String APPLY = "Apply";

  private final ObjectStore store;
  private final Admission admission;
  private final Deletion deletion;
  private final Tables tables;

  ResourceOperations(ObjectStore store, Admission admission, Tables tables) {
    this.store = store;
    this.admission = admission;
    this.deletion = new Deletion(store, admission);
    this.tables = tables;
  }

  private ObjectKey key(Call call) {
    return call.type().key(call.namespace(), call.name());
  }

  private StoredObject existing(Call call) {
    return store.get(key(call)).orElseThrow(() -> ApiException.notFound(call.type(), call.name()));
  }

  private static ObjectNode versioned(Call call, ObjectNode object) {
    return object.put("apiVersion", call.type().apiVersion()).put("kind", call.type().kind());
  }

  /** The object the call names. */
  ObjectNode read(Call call) {
    return existing(call).node();
  }

  void get(Call call) {
    ObjectNode object = versioned(call, existing(call).node());
    if (call.path().subresource().equals("scale")) {
      call.answer(200, scale(object));
    } else if (call.wantsTable()) {
      call.answer(200, tables.table(call.type(), List.of(object), store.revision()));
    } else {
      call.answer(200, call.shown(object));
    }
  }

  void list(Call call) {
    Predicate<JsonNode> selection = call.selection();
    String namespace =
        call.type().namespaced() && !call.namespace().isEmpty() ? call.namespace() : null;
    int limit = number(call.parameter("limit"));
    String after = continued(call.parameter("continue"));
    ArrayNode items = Json.array();
    long revision;
    synchronized (store) {
      revision = store.revision();
      // One object beyond the limit shows that another page follows.
      store.walk(
          call.type().group(),
          call.type().plural(),
          namespace,
          call.narrowing(),
          after,
          stored -> {
            ObjectNode object = stored.node();
            if (selection.test(object)) {
              items.add(versioned(call, object));
            }
            return limit <= 0 || items.size() <= limit;
          });
    }
    String next = "";
    if (limit > 0 && items.size() > limit) {
      items.remove(limit);
      JsonNode last = items.get(limit - 1).path("metadata");
      next = last.path("namespace").asText() + "/" + last.path("name").asText();
    }
    if (call.wantsTable()) {
      ObjectNode table = tables.table(call.type(), items, revision);
      putContinue(table, next);
      call.answer(200, table);
      return;
    }
    boolean partial = call.wantsMetadata();
    ObjectNode list =
        Json.object()
            .put("kind", partial ? "PartialObjectMetadataList" : call.type().kind() + "List")
            .put("apiVersion", partial ? "meta.k8s.io/v1" : call.type().apiVersion());
    list.putObject("metadata").put("resourceVersion", Long.toString(revision));
    putContinue(list, next);
    ArrayNode shown = list.putArray("items");
    items.forEach(item -> shown.add(call.shown((ObjectNode) item)));
    call.answer(200, list);
  }

  private static void putContinue(ObjectNode list, String next) {
    if (!next.isEmpty()) {
      byte[] bytes = next.getBytes(StandardCharsets.UTF_8);
      Json.child(list, "metadata")
          .put("continue", Base64.getUrlEncoder().withoutPadding().encodeToString(bytes));
    }
  }

  private static String continued(String token) {
    try {
      return new String(Base64.getUrlDecoder().decode(token), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      throw ApiException.badRequest("continue key is not valid");
    }
  }

  private static int number(String text) {
    try {
      return text.isEmpty() ? 0 : Integer.parseInt(text);
    } catch (NumberFormatException _) {
      throw ApiException.badRequest("limit must be a number, found \"" + text + "\"");
    }
  }

  void create(Call call, Buffer body) {
    ObjectNode object = call.object(body);
    call.checkBody(object);
    call.answer(201, create(call, object, UPDATE));
  }

  private ObjectNode create(Call call, ObjectNode object, String operation) {
    return store.exclusively(() -> {
      ObjectNode sent = object.deepCopy();
      ObjectKey key = admission.admitNew(call.type(), call.namespace(), object);
      if (call.type().qualified().equals("services")) {
        checkAddress(call, object);
      }
      if (store.get(key).isPresent()) {
        throw ApiException.alreadyExists(call.type(), key.name());
      }
      if (call.type().status() && call.type().custom()) {
        object.remove("status"); // status is the business of its subresource
      }
      owners(call).created(object, sent, call.manager(operation));
      return call.dryRun() ? object : store.put(key, object).node();
    });
  }

  /** An API server does this before it looks whether the Service itself exists. */
  private void checkAddress(Call call, ObjectNode service) {
    String address = service.at("/spec/clusterIP").asText();
    if (address.isEmpty() || address.equals("None")) {
      return;
    }
    for (StoredObject other : store.list("", "services", null)) {
      if (other.node().at("/spec/clusterIP").asText().equals(address)) {
        throw ApiException.invalid(
            call.type(),
            service.at("/metadata/name").asText(),
            "spec.clusterIPs",
            "failed to allocate IP " + address + ": provided IP is already allocated");
      }
    }
  }

  void update(Call call, Buffer body) {
    ObjectNode object = call.object(body);
    if (call.path().subresource().equals("scale")) {
      call.answer(200, scaleTo(call, object.path("spec").path("replicas")));
      return;
    }
    call.checkBody(object);
    call.answer(200, store.exclusively(() -> replace(call, existing(call), object)));
  }

  void patch(Call call, Buffer body) {
    String type = call.contentType();
    boolean apply = type.equals("application/apply-patch+yaml");
    JsonNode patch = call.tree(body, apply);
    if (call.path().subresource().equals("scale")) {
      call.answer(200, scaleTo(call, patch.path("spec").path("replicas")));
      return;
    }
    if (apply) {
      if (!(patch instanceof ObjectNode config)) {
        throw ApiException.badRequest("what is applied must be one object");
      }
      apply(call, config);
      return;
    }
    call.answer(
        200,
        store.exclusively(() -> {
          StoredObject stored = existing(call);
          JsonNode patched = patched(call, type, stored.node(), patch);
          if (!(patched instanceof ObjectNode object)) {
            throw ApiException.badRequest("the patch does not leave an object");
          }
          return replace(call, stored, object);
        }));
  }

  /** Server-side apply: the manager's fields become what it sends, and nothing else of its. */
  private void apply(Call call, ObjectNode config) {
    call.checkBody(config);
    if (call.parameter("fieldManager").isEmpty()) {
      throw ApiException.badRequest(
          "PatchOptions.meta.k8s.io \"\" is invalid: fieldManager: Required value: is required for"
              + " apply patch");
    }
    if (config.path("metadata").has("managedFields")) {
      throw ApiException.badRequest("metadata.managedFields must be nil");
    }
    Json.child(config, "metadata").put("name", call.name());
    if (store.get(key(call)).isEmpty()) {
      call.answer(201, create(call, config, APPLY));
      return;
    }
    call.answer(
        200,
        store.exclusively(() -> {
          StoredObject stored = existing(call);
          try {
            ObjectNode update =
                owners(call)
                    .applied(stored.node(), config, call.manager(APPLY), call.flag("force"));
            return kept(call, stored, admitted(call, stored, update), update);
          } catch (FieldOwners.Conflict conflict) {
            throw ApiException.applyConflict(conflict);
          }
        }));
  }

  private FieldOwners owners(Call call) {
    return new FieldOwners(call.type().custom(), admission.now());
  }

  private static JsonNode patched(Call call, String type, ObjectNode object, JsonNode patch) {
    return switch (type) {
      case "application/json-patch+json" -> {
        try {
          yield Patches.json(versioned(call, object), patch);
        } catch (RuntimeException e) {
          throw ApiException.invalid(
              call.type(),
              call.name(),
              "patch",
              "the JSON patch cannot be applied: " + e.getMessage());
        }
      }
      case "application/merge-patch+json" -> Patches.merge(object, patch);
      case "application/strategic-merge-patch+json" -> {
        if (call.type().custom()) {
          throw ApiException.unsupportedMediaType(
              type, "application/json-patch+json, application/merge-patch+json");
        }
        yield Patches.strategic(object, patch);
      }
      default ->
          throw ApiException.unsupportedMediaType(
              type,
              "application/json-patch+json, application/merge-patch+json,"
                  + " application/strategic-merge-patch+json, application/apply-patch+yaml");
    };
  }

  private ObjectNode replace(Call call, StoredObject stored, ObjectNode update) {
    ObjectNode before = admitted(call, stored, update);
    if (!before.equals(update)) {
      owners(call).updated(before, update, call.manager(UPDATE));
    }
    return kept(call, stored, before, update);
  }

  /** Completes the update in place and returns what it replaces. */
  private ObjectNode admitted(Call call, StoredObject stored, ObjectNode update) {
    ObjectNode before = stored.node();
    boolean statusOnly = call.path().subresource().equals("status");
    admission.admitUpdate(call.type(), before, update, statusOnly);
    return versioned(call, before);
  }

  private ObjectNode kept(Call call, StoredObject stored, ObjectNode before, ObjectNode update) {
    if (call.dryRun()) {
      return update;
    }
    if (before.equals(update)) {
      return before; // no change, no revision
    }
    return deletion.finish(call.type(), stored.key(), update);
  }

  void delete(Call call, Buffer body) {
    DeleteOptions options = DeleteOptions.read(call, body);
    JsonNode answer =
        store.exclusively(() -> {
          StoredObject stored = existing(call);
          options.check(call, stored.node());
          return call.dryRun() ? stored.node() : deletion.delete(call.type(), stored, options);
        });
    call.answer(200, answer);
  }

  void deleteCollection(Call call, Buffer body) {
    DeleteOptions options = DeleteOptions.read(call, body);
    Predicate<JsonNode> selection = call.selection();
    String namespace = call.type().namespaced() ? call.namespace() : null;
    ObjectNode list = Json.object().put("kind", call.type().kind() + "List");
    list.put("apiVersion", call.type().apiVersion());
    list.putObject("metadata").put("resourceVersion", Long.toString(store.revision()));
    ArrayNode items = list.putArray("items");
    for (StoredObject stored : store.list(call.type().group(), call.type().plural(), namespace)) {
      ObjectNode object = stored.node();
      if (selection.test(object)) {
        items.add(object);
        if (!call.dryRun()) {
          deletion.delete(call.type(), stored, options);
        }
      }
    }
    call.answer(200, list);
  }

  private static ObjectNode scale(ObjectNode object) {
    ObjectNode scale = Json.object().put("kind", "Scale").put("apiVersion", "autoscaling/v1");
    ObjectNode metadata = scale.putObject("metadata");
    for (String field :
        List.of("name", "namespace", "uid", "resourceVersion", "creationTimestamp")) {
      metadata.set(field, object.path("metadata").path(field));
    }
    int replicas = object.path("spec").path("replicas").asInt();
    scale.putObject("spec").put("replicas", replicas);
    StringBuilder selector = new StringBuilder();
    for (var label : object.path("spec").path("selector").path("matchLabels").properties()) {
      selector.append(selector.isEmpty() ? "" : ",");
      selector.append(label.getKey()).append('=').append(label.getValue().asText());
    }
    scale
        .putObject("status")
        .put("replicas", object.path("status").path("replicas").asInt())
        .put("selector", selector.toString());
    return scale;
  }

  private ObjectNode scaleTo(Call call, JsonNode replicas) {
    if (!replicas.isInt() || replicas.asInt() < 0) {
      throw ApiException.invalid(
          call.type(), call.name(), "spec.replicas", "must be a number of at least 0");
    }
    return store.exclusively(() -> {
      StoredObject stored = existing(call);
      ObjectNode update = stored.node();
      Json.child(update, "spec").put("replicas", replicas.asInt());
      return scale(replace(call, stored, update));
    });
  }

  /** Answers a TokenRequest ({@code kubectl create token}). */
  ObjectNode token(Call call, ObjectNode request, Optional<ServiceAccountTokens> tokens) {
    JsonNode spec = request.path("spec");
    JsonNode bound = spec.path("boundObjectRef");
    ObjectNode pod = null;
    if (bound.path("kind").asText().equals("Pod")) {
      ResourceType pods = ResourceTypes.builtIn("", "pods");
      String name = bound.path("name").asText();
      pod =
          store
              .get(pods.key(call.namespace(), name))
              .orElseThrow(() -> ApiException.notFound(pods, name))
              .node();
    }
    Duration validity = Duration.ofSeconds(spec.path("expirationSeconds").asLong(3600));
    List<String> audiences = Json.stream(spec.path("audiences")).map(JsonNode::asText).toList();
    String token =
        tokens
            .orElseThrow(() -> ApiException.notSimulated("this cluster has no key for tokens"))
            .issue(existing(call).node(), pod, audiences, validity);
    request.put("apiVersion", "authentication.k8s.io/v1").put("kind", "TokenRequest");
    request
        .putObject("status")
        .put("token", token)
        .put("expirationTimestamp", Instant.parse(admission.now()).plus(validity).toString());
    return request;
  }

  /** Deletes on behalf of the eviction subresource. */
  JsonNode evict(Call call, StoredObject pod, DeleteOptions options) {
    return deletion.evict(call.type(), pod, options);
  }
}
