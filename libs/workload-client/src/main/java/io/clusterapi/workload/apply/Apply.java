package io.clusterapi.workload.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.workload.api.ApiConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.fabric8.kubernetes.api.model.APIGroup;
import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GroupVersionForDiscovery;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts arbitrary objects into a workload cluster, as a ClusterResourceSet does. */
public final class Apply {
  /** How to treat objects that exist. */
  public enum Mode {
    /** Leave them as they are. */
    CREATE_IF_ABSENT,
    /** Apply the given fields, and remove the fields that only an earlier apply gave. */
    APPLY,
    /**
     * Like {@link #APPLY}, but first take over the fields that an older release wrote without
     * server-side apply.
     */
    APPLY_ANEW
  }

  /** The effect on one object. */
  public enum Action {
    CREATED,
    UNCHANGED,
    PATCHED,
    FAILED
  }

  /**
   * Result for one object.
   *
   * @param object {@code kind namespace/name} or {@code kind name}
   * @param problem why it failed; null otherwise
   * @param message why it failed; empty otherwise
   */
  public record Outcome(String object, Action action, Problem problem, String message) {}

  /** The groups that took over the kinds of the removed group {@code extensions}. */
  private static final List<String> HEIRS_OF_EXTENSIONS = List.of("apps", "networking.k8s.io");

  // Dependencies come first: a Namespace before its content, a definition before its objects. Other
  // kinds follow in their given order. The list is upstream's.
  private static final List<String> KINDS_FIRST =
      List.of(
          "Namespace",
          "CustomResourceDefinition",
          "StorageClass",
          "PersistentVolume",
          "PersistentVolumeClaim",
          "Secret",
          "ConfigMap",
          "ServiceAccount",
          "LimitRange",
          "Pod",
          "ReplicaSet",
          "Endpoint");

  /** Metadata that an exported manifest carries and that only a server may set. */
  private static final List<String> SERVER_METADATA =
      List.of("managedFields", "resourceVersion", "uid", "creationTimestamp", "generation");

  private final ApiConnection connection;
  private final Map<String, Map<String, APIResource>> discovered = new HashMap<>();

  public Apply(ApiConnection connection) {
    this.connection = connection;
  }

  /** Sorts the objects into the order of creation. */
  public static List<ObjectNode> sorted(List<ObjectNode> objects) {
    List<ObjectNode> sorted = new ArrayList<>(objects);
    sorted.sort(
        Comparator.comparingInt(object -> {
          int at = KINDS_FIRST.indexOf(object.path("kind").asText());
          return at < 0 ? KINDS_FIRST.size() : at;
        }));
    return sorted;
  }

  /**
   * Applies all objects in {@link #sorted} order. A refused object does not stop the others. After
   * a failure of the connection, the others fail without a call, because each would wait for its
   * timeout.
   *
   * @param objects each with apiVersion, kind and metadata.name; the default namespace is {@code
   *     default}
   * @return an outcome for each object, in the order applied
   */
  public List<Outcome> apply(List<ObjectNode> objects, Mode mode) {
    List<Outcome> outcomes = new ArrayList<>();
    Outcome disconnected = null;
    for (ObjectNode object : sorted(objects)) {
      if (disconnected != null) {
        outcomes.add(
            new Outcome(describe(object), Action.FAILED, disconnected.problem(), "not tried"));
        continue;
      }
      Outcome outcome = applyOne(object, mode);
      outcomes.add(outcome);
      if (outcome.problem() == Problem.UNAUTHORIZED
          || (outcome.problem() == Problem.UNREACHABLE && !answersProbe())) {
        disconnected = outcome;
      }
    }
    return outcomes;
  }

  /** A timeout may be that of one object's webhook, whose Pods are among the later objects. */
  private boolean answersProbe() {
    return connection.probe().handle((_, failure) -> failure == null).toCompletableFuture().join();
  }

  private Outcome applyOne(ObjectNode exported, Mode mode) {
    ObjectNode object = exported.deepCopy();
    if (object.get("metadata") instanceof ObjectNode metadata) {
      metadata.remove(SERVER_METADATA);
    }
    String description = describe(object);
    try {
      Resource<GenericKubernetesResource> resource = resource(object);
      return new Outcome(description, createOrApply(description, object, resource, mode), null, "");
    } catch (WorkloadException e) {
      return new Outcome(description, Action.FAILED, e.problem(), e.getMessage());
    }
  }

  private Action createOrApply(
      String description,
      ObjectNode object,
      Resource<GenericKubernetesResource> resource,
      Mode mode) {
    if (mode != Mode.CREATE_IF_ABSENT) {
      return applyFields(description, object, resource, mode);
    }
    try {
      connection.call("create " + description, resource::create);
      return Action.CREATED;
    } catch (WorkloadException e) {
      if (exists(description, resource, e.problem())) {
        return Action.UNCHANGED;
      }
      throw e;
    }
  }

  private Action applyFields(
      String description,
      ObjectNode object,
      Resource<GenericKubernetesResource> resource,
      Mode mode) {
    GenericKubernetesResource existing = connection.call("get " + description, resource::get);
    if (existing != null && mode == Mode.APPLY_ANEW) {
      FieldOwnership.takeOverPatch(existing.getMetadata())
          .ifPresent(patch ->
              connection.call(
                  "take over " + description,
                  () -> resource.patch(PatchContext.of(PatchType.JSON), patch)));
    }
    GenericKubernetesResource after =
        connection.call("apply " + description, () -> send(object, resource, existing != null));
    if (existing == null) {
      return Action.CREATED;
    }
    return existing
            .getMetadata()
            .getResourceVersion()
            .equals(after.getMetadata().getResourceVersion())
        ? Action.UNCHANGED
        : Action.PATCHED;
  }

  private static GenericKubernetesResource send(
      ObjectNode fields, Resource<GenericKubernetesResource> resource, boolean exists) {
    try {
      return resource.patch(
          new PatchContext.Builder()
              .withPatchType(PatchType.SERVER_SIDE_APPLY)
              .withFieldManager(FieldOwnership.MANAGER)
              .withForce(true)
              .build(),
          fields.toString());
    } catch (KubernetesClientException e) {
      // Server-side apply refuses a list with one key twice, in the manifest or in the stored
      // object. Other writes accept it. That refusal has no reason or cause, only words.
      if (e.getMessage() == null || !e.getMessage().contains("failed to create typed")) {
        throw e;
      }
      return exists
          ? resource.patch(PatchContext.of(PatchType.JSON_MERGE), fields.toString())
          : resource.create();
    }
  }

  /**
   * Whether an object exists whose creation was refused. An API server allocates addresses and
   * ports before it checks the name. So an existing Service with a fixed address is refused because
   * the address is taken.
   */
  private boolean exists(
      String description, Resource<GenericKubernetesResource> resource, Problem refusal) {
    if (refusal == Problem.CONFLICT) {
      return true;
    }
    return refusal == Problem.OTHER && connection.call("get " + description, resource::get) != null;
  }

  private Resource<GenericKubernetesResource> resource(ObjectNode object) {
    KubernetesClient client = connection.client();
    String apiVersion = requireText(object, "apiVersion", object.path("apiVersion"));
    String kind = requireText(object, "kind", object.path("kind"));
    requireText(object, "metadata.name", object.path("metadata").path("name"));
    APIResource type = discover(apiVersion, kind);
    int slash = apiVersion.indexOf('/');
    boolean namespaced = Boolean.TRUE.equals(type.getNamespaced());
    ResourceDefinitionContext definition =
        new ResourceDefinitionContext.Builder()
            .withGroup(slash < 0 ? "" : apiVersion.substring(0, slash))
            .withVersion(apiVersion.substring(slash + 1))
            .withKind(kind)
            .withPlural(type.getName())
            .withNamespaced(namespaced)
            .build();
    GenericKubernetesResource resource;
    try {
      resource =
          client.getKubernetesSerialization().convertValue(object, GenericKubernetesResource.class);
    } catch (RuntimeException _) {
      throw new WorkloadException(
          Problem.OTHER, describe(object) + ": metadata is not valid Kubernetes object metadata");
    }
    var kindOfObjects = client.genericKubernetesResources(definition);
    if (!namespaced) {
      return kindOfObjects.resource(resource);
    }
    String namespace = object.path("metadata").path("namespace").asText("");
    String target = namespace.isEmpty() ? "default" : namespace;
    resource.getMetadata().setNamespace(target);
    return kindOfObjects.inNamespace(target).resource(resource);
  }

  private APIResource discover(String apiVersion, String kind) {
    APIResource known = discovered.getOrDefault(apiVersion, Map.of()).get(kind);
    if (known != null) {
      return known;
    }
    // Every miss repeats the discovery, because a new CustomResourceDefinition adds kinds.
    APIResource found = readKinds(apiVersion).get(kind);
    if (found == null) {
      throw new WorkloadException(Problem.NOT_FOUND, explainMiss(apiVersion, kind));
    }
    return found;
  }

  private Map<String, APIResource> readKinds(String apiVersion) {
    APIResourceList list =
        connection.call(
            "discover " + apiVersion, () -> connection.client().getApiResources(apiVersion));
    Map<String, APIResource> kinds =
        list == null
            ? Map.of()
            : list.getResources().stream()
                .filter(r -> !r.getName().contains("/"))
                .collect(Collectors.toMap(APIResource::getKind, r -> r, (a, _) -> a));
    discovered.put(apiVersion, kinds);
    return kinds;
  }

  /** Says why the cluster lacks a kind in this version, and what helps. */
  private String explainMiss(String apiVersion, String kind) {
    String group = apiVersion.contains("/") ? apiVersion.split("/", 2)[0] : "";
    Optional<String> served =
        (group.equals("extensions") ? HEIRS_OF_EXTENSIONS : List.of(group))
            .stream()
                .flatMap(this::versionsOf)
                .filter(other -> !other.equals(apiVersion) && readKinds(other).containsKey(kind))
                .findFirst();
    if (served.isPresent()) {
      return "the cluster serves kind %s as %s, not as %s; set the object's apiVersion to %2$s"
          .formatted(kind, served.get(), apiVersion);
    }
    // The group of a CustomResourceDefinition must have a dot.
    return "the cluster does not know kind %s of %s; %s"
        .formatted(
            kind,
            apiVersion,
            group.contains(".")
                ? "apply its CustomResourceDefinition first"
                : "correct the object's kind and apiVersion, or remove the object if Kubernetes has dropped the kind");
  }

  /** The versions in which the cluster serves a group, the preferred one first. */
  private Stream<String> versionsOf(String group) {
    if (group.isEmpty()) {
      return Stream.of("v1");
    }
    APIGroup served =
        connection.call("discover " + group, () -> connection.client().getApiGroup(group));
    return served == null
        ? Stream.empty()
        : served.getVersions().stream().map(GroupVersionForDiscovery::getGroupVersion);
  }

  private static String requireText(ObjectNode object, String field, JsonNode value) {
    if (!value.isTextual() || value.asText().isEmpty()) {
      throw new WorkloadException(Problem.OTHER, describe(object) + ": " + field + " is missing");
    }
    return value.asText();
  }

  private static String describe(ObjectNode object) {
    String namespace = object.path("metadata").path("namespace").asText("");
    String name = object.path("metadata").path("name").asText("(no name)");
    return object.path("kind").asText("(no kind)")
        + " "
        + (namespace.isEmpty() ? "" : namespace + "/")
        + name;
  }
}
