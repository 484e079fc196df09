package io.clusterapi.clusterctl;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.UnservedKinds;
import io.clusterapi.model.usage.UsageMarks;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListMeta;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * fabric8's client for objects as JSON trees. It calls the management API or any Kubernetes API,
 * and finds kinds by discovery. Threads may share a client. Every method throws {@link ApiFailure}
 * when the API refuses and {@link Failure} when it cannot be reached.
 */
public final class ApiClient {
  private static final String FIELD_MANAGER = "clusterctl";
  private static final long PAGE = 500;
  private static final String ONLY_METADATA =
      "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json";

  private final Kubeconfig kubeconfig;
  private final Connection connection;
  private final Discovery discovery;

  private ApiClient(Kubeconfig kubeconfig, Consumer<String> warnings) {
    this.kubeconfig = kubeconfig;
    this.connection = new Connection(kubeconfig, warnings);
    this.discovery = new Discovery(connection);
  }

  /** A client for the current context of the file; warnings of the API are dropped. */
  public static ApiClient of(Path kubeconfig) {
    return of(Kubeconfig.read(kubeconfig, Optional.empty()), _ -> {});
  }

  /**
   * @param warnings receives the API's {@code Warning} headers, for example that a version is
   *     deprecated
   */
  public static ApiClient of(Kubeconfig kubeconfig, Consumer<String> warnings) {
    return new ApiClient(kubeconfig, warnings);
  }

  public URI server() {
    return kubeconfig.server();
  }

  /** The namespace of the kubeconfig's context. */
  public String namespace() {
    return kubeconfig.namespace();
  }

  /** Whether the API answers that it is ready; never throws. */
  public boolean ready() {
    try {
      connection.call(
          "check whether the API is ready", client -> client.raw("/readyz", "GET", null));
      return true;
    } catch (Failure _) {
      return false;
    }
  }

  /** {@code gitVersion} of the API. */
  public String serverVersion() {
    return connection
        .callForJson(
            "read the version of the management API", client -> client.raw("/version", "GET", null))
        .path("gitVersion")
        .asText();
  }

  /** The API's type for a kind; empty when it is not served. */
  public Optional<ResourceType> type(String apiVersion, String kind) {
    return discovery.type(apiVersion, kind);
  }

  /**
   * The API's type for a kind of a group, in the preferred version that has it; empty when none
   * has.
   */
  public Optional<ResourceType> typeInGroup(String group, String kind) {
    return discovery.typeInGroup(group, kind);
  }

  /** Whether the API failed to read the kinds of an aggregated version. kubectl then knows none. */
  public boolean isStale(String apiVersion) {
    return discovery.isStale(apiVersion);
  }

  /** Makes the next request ask for the kinds again, after the installation of CRDs. */
  public void forgetKinds() {
    discovery.forget();
  }

  public Optional<ObjectNode> get(String apiVersion, String kind, String namespace, String name) {
    return read(new Target(required(apiVersion, kind), namespace, name), "read");
  }

  /** {@link #list(String, String, String, String)} of all objects of a namespace. */
  public Listing list(String apiVersion, String kind, String namespace) {
    return list(apiVersion, kind, namespace, "");
  }

  /**
   * @param namespace empty for all namespaces
   * @param labelSelector for example {@code cluster.x-k8s.io/cluster-name=demo}; empty for all
   */
  public Listing list(String apiVersion, String kind, String namespace, String labelSelector) {
    ResourceType type = required(apiVersion, kind);
    ListOptions options = new ListOptions();
    options.setLimit(PAGE);
    options.setLabelSelector(labelSelector.isEmpty() ? null : labelSelector);
    List<ObjectNode> items = new ArrayList<>();
    while (true) {
      GenericKubernetesResourceList page =
          connection.call(
              "list " + kind + " objects", client -> type.in(client, namespace).list(options));
      for (GenericKubernetesResource item : page.getItems()) {
        items.add(tree(item).put("apiVersion", apiVersion).put("kind", kind));
      }
      ListMeta metadata = Objects.requireNonNullElseGet(page.getMetadata(), ListMeta::new);
      if (Objects.toString(metadata.getContinue(), "").isEmpty()) {
        return new Listing(List.copyOf(items), Objects.toString(metadata.getResourceVersion(), ""));
      }
      options.setContinue(metadata.getContinue());
    }
  }

  /** The names of a kind's objects. It asks only for metadata, since whole objects may be large. */
  public List<String> names(String apiVersion, String kind, String namespace) {
    String path = required(apiVersion, kind).collection(namespace) + "?limit=" + PAGE;
    List<String> names = new ArrayList<>();
    String next = "";
    do {
      String query = next.isEmpty() ? "" : "&continue=" + ResourceType.encode(next);
      JsonNode page = connection.getJson(path + query, ONLY_METADATA);
      if (!page.has("items")) {
        // Falls back to the ordinary list, which either works or reports the failure.
        return list(apiVersion, kind, namespace).items().stream().map(ApiClient::name).toList();
      }
      page.path("items").forEach(item -> names.add(name(item)));
      next = page.at("/metadata/continue").asText("");
    } while (!next.isEmpty());
    return List.copyOf(names);
  }

  /** The last lines that the only container of a Pod has written. */
  public String log(String namespace, String pod, int lines) {
    return log(namespace, pod, lines, 4096, false);
  }

  /**
   * @param previous whether to read the container's run before its last restart
   */
  public String log(String namespace, String pod, int lines, int bytes, boolean previous) {
    String path =
        "%s/%s/log?tailLines=%d&limitBytes=%d"
                .formatted(
                    required("v1", "Pod").collection(namespace),
                    ResourceType.encode(pod),
                    lines,
                    bytes)
            + (previous ? "&previous=true" : "");
    return connection.call("read the log of " + pod, client -> client.raw(path, "GET", null));
  }

  /**
   * Creates the object, or sets every field of the manifest in the existing one. Lists are
   * replaced, and fields that the manifest lacks stay. Unknown fields are refused.
   *
   * @param manifest needs apiVersion, kind and metadata.name; without a namespace that of the
   *     context is used
   */
  public Applied apply(ObjectNode manifest) {
    return apply(manifest, false);
  }

  /**
   * The same, optionally as a dry run.
   *
   * @param dryRun whether the API checks the object without storing it
   */
  public Applied apply(ObjectNode manifest, boolean dryRun) {
    ObjectNode object = manifest.deepCopy();
    String kind = object.path("kind").asText();
    ResourceType type = required(object.path("apiVersion").asText(), kind);
    ObjectNode metadata = object.withObjectProperty("metadata");
    String name = metadata.path("name").asText("");
    if (name.isEmpty()) {
      throw new Failure(
          "A " + kind + " has no metadata.name.",
          "Set the object's metadata.name and run the command again.");
    }
    String namespace = "";
    if (type.namespaced()) {
      namespace = metadata.path("namespace").asText(namespace());
      metadata.put("namespace", namespace);
    }
    Target target = new Target(type, namespace, name);
    Optional<ObjectNode> created =
        create(target, object, "&fieldValidation=Strict" + (dryRun ? "&dryRun=All" : ""), "apply");
    if (created.isPresent()) {
      return new Applied(Applied.Outcome.CREATED, type, created.get());
    }
    ObjectNode before =
        read(target, "apply")
            .orElseThrow(() ->
                new Failure(
                    "could not apply "
                        + target
                        + ": the object was deleted while this command was running.",
                    "Run the command again."));
    if (before.at("/metadata/annotations").has(UsageMarks.USED_BY)) {
      // This cancels a deletion that still waits for the object's users.
      metadata.withObjectProperty("annotations").putNull(UsageMarks.USED_BY);
    } else if (before.path("metadata").hasNonNull("deletionTimestamp")) {
      throw new Failure(
          "could not apply " + target + ": it is being deleted.",
          "Wait until the object has been deleted, then run the command again.");
    }
    PatchContext strict = patchContext(PatchType.JSON_MERGE, FIELD_MANAGER, dryRun);
    strict.setFieldValidation("Strict");
    ObjectNode after = patch(target, strict, withoutStatus(object), "apply");
    boolean same = dryRun ? before.equals(after) : version(before).equals(version(after));
    return new Applied(same ? Applied.Outcome.UNCHANGED : Applied.Outcome.CONFIGURED, type, after);
  }

  /**
   * Server-side apply: takes over the manifest's fields, removes those that an earlier manifest
   * had, and leaves the fields of others alone.
   */
  public Applied applyOnServer(ObjectNode manifest) {
    Target target = target(manifest);
    ResourceType type = target.type();
    Optional<ObjectNode> before = read(target, "apply");
    ObjectNode after =
        patch(
            target,
            patchContext(PatchType.SERVER_SIDE_APPLY, FIELD_MANAGER, false),
            manifest,
            "apply");
    if (before.isEmpty()) {
      return new Applied(Applied.Outcome.CREATED, type, after);
    }
    boolean same = withoutStatus(before.get()).equals(withoutStatus(after.deepCopy()));
    return new Applied(same ? Applied.Outcome.UNCHANGED : Applied.Outcome.CONFIGURED, type, after);
  }

  /**
   * Reads a path that is no stored object.
   *
   * @param subject the action, for the message of a failure
   */
  public ObjectNode read(String path, String subject) {
    return connection.callForJson(subject, client -> client.raw(path, "GET", null));
  }

  /**
   * Posts to a path that is no collection of objects.
   *
   * @param subject the action, for the message of a failure
   */
  public JsonNode post(String path, JsonNode body, String subject) {
    return connection.callForJson(subject, client -> client.raw(path, "POST", body.toString()));
  }

  /** Creates the object; false when there is one of this name. */
  public boolean create(ObjectNode manifest) {
    return create(target(manifest), manifest, "", "create").isPresent();
  }

  /** Returns the object that this field manager's apply would store. Nothing is written. */
  public ObjectNode tryApplyAs(String manager, ObjectNode object) {
    return patch(
        target(object), patchContext(PatchType.SERVER_SIDE_APPLY, manager, true), object, "change");
  }

  /** Changes an object by a JSON merge patch; empty when it does not exist. */
  public Optional<ObjectNode> patch(
      String apiVersion, String kind, String namespace, String name, ObjectNode mergePatch) {
    Target target = new Target(required(apiVersion, kind), namespace, name);
    try {
      return Optional.of(
          patch(
              target,
              patchContext(PatchType.JSON_MERGE, FIELD_MANAGER, false),
              mergePatch,
              "change"));
    } catch (ApiFailure refusal) {
      if (refusal.code() == 404) {
        return Optional.empty();
      }
      throw refusal;
    }
  }

  /** Requests the deletion without waiting for it; false when the object does not exist. */
  public boolean delete(String apiVersion, String kind, String namespace, String name) {
    Target target = new Target(required(apiVersion, kind), namespace, name);
    return !connection.call("delete " + target, client -> target.in(client).delete()).isEmpty();
  }

  /**
   * Whether a cluster may use a template, an identity or a Secret. The API then answers the dry run
   * of its deletion with a warning. False if the object is missing or the deletion is rejected.
   */
  public boolean mayBeInUse(ObjectNode object) {
    Target target = target(object);
    HttpResponse<String> answer =
        connection.tryDelete(target.type().collection(target.namespace()) + "/" + target.name());
    return answer.code() >= 500 || !answer.headers("Warning").isEmpty();
  }

  /**
   * Watches the objects of a kind until the returned watch is closed. Existing objects come first,
   * as {@code ADDED}, and then every change. One thread delivers all events. After a lost
   * connection the watch starts again with a new list.
   *
   * @param relisted called before the objects of a new list are delivered, so that the caller can
   *     drop objects deleted meanwhile
   */
  public Watch watch(
      String apiVersion,
      String kind,
      String namespace,
      String labelSelector,
      Runnable relisted,
      Consumer<WatchEvent> events) {
    return watch(
        apiVersion,
        kind,
        namespace,
        labelSelector,
        () -> list(apiVersion, kind, namespace, labelSelector),
        relisted,
        events);
  }

  Watch watch(
      String apiVersion,
      String kind,
      String namespace,
      String labelSelector,
      Supplier<Listing> list,
      Runnable relisted,
      Consumer<WatchEvent> events) {
    String path =
        required(apiVersion, kind).collection(namespace)
            + (labelSelector.isEmpty()
                ? "?"
                : "?labelSelector=" + ResourceType.encode(labelSelector) + "&")
            + "watch=true&allowWatchBookmarks=true&resourceVersion=";
    return Watch.start(connection, path, list, relisted, events);
  }

  private Optional<ObjectNode> read(Target target, String verb) {
    if (target.name().isEmpty()) {
      return Optional.empty();
    }
    return Optional.ofNullable(
            connection.call(verb + " " + target, client -> target.in(client).get()))
        .map(ApiClient::tree);
  }

  /** Sends the manifest as it is, so that the API judges it. Empty when the name is taken. */
  private Optional<ObjectNode> create(
      Target target, ObjectNode manifest, String query, String verb) {
    String path =
        target.type().collection(target.namespace()) + "?fieldManager=" + FIELD_MANAGER + query;
    try {
      return Optional.of((ObjectNode) post(path, manifest, verb + " " + target));
    } catch (ApiFailure refusal) {
      if (refusal.code() == 409 && refusal.reason().equals("AlreadyExists")) {
        return Optional.empty();
      }
      throw refusal;
    }
  }

  private ObjectNode patch(Target target, PatchContext context, ObjectNode patch, String verb) {
    return tree(
        connection.call(
            verb + " " + target, client -> target.in(client).patch(context, patch.toString())));
  }

  private static PatchContext patchContext(PatchType type, String manager, boolean dryRun) {
    PatchContext context = PatchContext.of(type);
    context.setFieldManager(manager);
    context.setForce(type == PatchType.SERVER_SIDE_APPLY ? true : null);
    context.setDryRun(dryRun ? List.of("All") : null);
    return context;
  }

  private Target target(ObjectNode manifest) {
    return new Target(
        required(manifest.path("apiVersion").asText(), manifest.path("kind").asText()),
        manifest.at("/metadata/namespace").asText(""),
        manifest.at("/metadata/name").asText(""));
  }

  private ResourceType required(String apiVersion, String kind) {
    Optional<ResourceType> type = type(apiVersion, kind);
    Optional<String> refusal =
        type.isEmpty() ? UnservedKinds.refusal(apiVersion, kind) : Optional.empty();
    if (refusal.isPresent()) {
      throw new Failure(refusal.get() + ".", "");
    }
    Optional<ResourceType> otherVersion =
        type.isEmpty()
            ? typeInGroup(apiVersion.replaceFirst("/?[^/]*$", ""), kind)
            : Optional.empty();
    if (otherVersion.isPresent()) {
      String served = otherVersion.get().apiVersion();
      throw new Failure(
          "%s is served as %s, not as %s.".formatted(kind, served, apiVersion),
          "Change the object's apiVersion to "
              + served
              + ", and check its fields, which may differ in that version.");
    }
    return type.orElseThrow(() ->
        new Failure(
            "The management API at "
                + server()
                + " does not serve the kind "
                + kind
                + " of "
                + apiVersion
                + ".",
            "Check the spelling of apiVersion and kind, and that the provider of the kind"
                + " is installed."));
  }

  /**
   * Parses the tree again from its text. fabric8 holds {@code metadata.generation} as a long, and
   * Jackson's node for a long does not equal its node for the same int.
   */
  private static ObjectNode tree(GenericKubernetesResource object) {
    return (ObjectNode) Connection.parse(Connection.JSON.valueToTree(object).toString());
  }

  private static ObjectNode withoutStatus(ObjectNode object) {
    object.remove("status");
    object
        .withObjectProperty("metadata")
        .remove(
            List.of("resourceVersion", "uid", "generation", "creationTimestamp", "managedFields"));
    return object;
  }

  private static String name(JsonNode object) {
    return object.at("/metadata/name").asText();
  }

  private static String version(ObjectNode object) {
    return object.path("metadata").path("resourceVersion").asText();
  }

  /** One object of the API. */
  private record Target(ResourceType type, String namespace, String name) {
    Resource<GenericKubernetesResource> in(KubernetesClient client) {
      if (name.isEmpty()) {
        // Without a name, a request would address all objects of the kind.
        throw new Failure(
            "A " + type.kind() + " has no metadata.name.",
            "Set the object's metadata.name and run the command again.");
      }
      // With an object in hand, fabric8 patches without reading first. It encodes no names.
      GenericKubernetesResource named = new GenericKubernetesResource();
      named.setMetadata(new ObjectMeta());
      named.getMetadata().setName(ResourceType.encode(name));
      return type.in(client, namespace).resource(named);
    }

    @Override
    public String toString() {
      return type.kind() + " " + (namespace.isEmpty() ? name : namespace + "/" + name);
    }
  }
}
