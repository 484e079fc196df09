package io.clusterapi.workload.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.workload.api.ApiConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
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
import java.util.stream.Collectors;

/** Puts arbitrary objects into a workload cluster, as a ClusterResourceSet does. */
public final class Apply {
  /** What to do with objects that exist. */
  public enum Mode {
    /** Leave them as they are. */
    CREATE_IF_ABSENT,
    /** Make the given fields ours: what an earlier apply gave and this one does not goes. */
    APPLY,
    /**
     * As {@link #APPLY}, for objects that a build without server-side apply may have applied last:
     * what it gave counts as given by us.
     */
    APPLY_ANEW
  }

  /** What became of one object. */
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

  // What others need comes first: a Namespace before its content, a definition before its objects.
  // Kinds not named keep their order after these. The list is upstream's.
  private static final List<String> FIRST =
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

  /** What exported manifests carry and nobody may apply. */
  private static final List<String> SERVER_SET =
      List.of("managedFields", "resourceVersion", "uid", "creationTimestamp", "generation");

  private final ApiConnection connection;
  private final Map<String, Map<String, APIResource>> discovered = new HashMap<>();

  public Apply(ApiConnection connection) {
    this.connection = connection;
  }

  /** The objects in the order in which they are to be created. */
  public static List<ObjectNode> sorted(List<ObjectNode> objects) {
    List<ObjectNode> sorted = new ArrayList<>(objects);
    sorted.sort(
        Comparator.comparingInt(
            object -> {
              int at = FIRST.indexOf(object.path("kind").asText());
              return at < 0 ? FIRST.size() : at;
            }));
    return sorted;
  }

  /**
   * Applies all objects, in {@link #sorted} order. One that fails does not stop the others.
   *
   * @param objects with apiVersion, kind and metadata.name; namespaced ones without a namespace go
   *     to {@code default}
   * @return one outcome for each, in the order applied
   */
  public List<Outcome> apply(List<ObjectNode> objects, Mode mode) {
    List<Outcome> outcomes = new ArrayList<>();
    for (ObjectNode object : sorted(objects)) {
      outcomes.add(applyOne(object, mode));
    }
    return outcomes;
  }

  private Outcome applyOne(ObjectNode exported, Mode mode) {
    ObjectNode object = exported.deepCopy();
    if (object.get("metadata") instanceof ObjectNode metadata) {
      metadata.remove(SERVER_SET);
    }
    String described = describe(object);
    try {
      Resource<GenericKubernetesResource> resource = resource(object);
      return new Outcome(described, act(described, object, resource, mode), null, "");
    } catch (WorkloadException e) {
      return new Outcome(described, Action.FAILED, e.problem(), e.getMessage());
    }
  }

  private Action act(
      String described,
      ObjectNode object,
      Resource<GenericKubernetesResource> resource,
      Mode mode) {
    if (mode != Mode.CREATE_IF_ABSENT) {
      return applied(described, object, resource, mode);
    }
    try {
      connection.call("create " + described, resource::create);
      return Action.CREATED;
    } catch (WorkloadException e) {
      if (exists(described, resource, e.problem())) {
        return Action.UNCHANGED;
      }
      throw e;
    }
  }

  private Action applied(
      String described,
      ObjectNode object,
      Resource<GenericKubernetesResource> resource,
      Mode mode) {
    GenericKubernetesResource existing = connection.call("get " + described, resource::get);
    if (existing != null && mode == Mode.APPLY_ANEW) {
      FieldOwnership.takenOver(existing.getMetadata())
          .ifPresent(
              patch ->
                  connection.call(
                      "take over " + described,
                      () -> resource.patch(PatchContext.of(PatchType.JSON), patch)));
    }
    GenericKubernetesResource after =
        connection.call("apply " + described, () -> send(object, resource, existing != null));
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
      // object. Other writes accept it.
      if (e.getMessage() == null || !e.getMessage().contains("failed to create typed")) {
        throw e;
      }
      return exists
          ? resource.patch(PatchContext.of(PatchType.JSON_MERGE), fields.toString())
          : resource.create();
    }
  }

  /**
   * Whether an object that was refused is there. An API server gives out addresses and ports before
   * it looks: a Service that names its own is refused because it has them already.
   */
  private boolean exists(
      String described, Resource<GenericKubernetesResource> resource, Problem refused) {
    if (refused == Problem.CONFLICT) {
      return true;
    }
    return refused == Problem.OTHER && connection.call("get " + described, resource::get) != null;
  }

  private Resource<GenericKubernetesResource> resource(ObjectNode object) {
    KubernetesClient client = connection.client();
    String apiVersion = required(object, "apiVersion", object.path("apiVersion"));
    String kind = required(object, "kind", object.path("kind"));
    required(object, "metadata.name", object.path("metadata").path("name"));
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
    } catch (RuntimeException e) {
      throw new WorkloadException(
          Problem.OTHER, describe(object) + ": metadata is not that of a Kubernetes object");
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
    // Asked again on every miss: a CustomResourceDefinition applied a moment ago adds kinds.
    APIResourceList list =
        connection.call(
            "discover " + apiVersion, () -> connection.client().getApiResources(apiVersion));
    Map<String, APIResource> kinds =
        list == null
            ? Map.of()
            : list.getResources().stream()
                .filter(r -> !r.getName().contains("/"))
                .collect(Collectors.toMap(APIResource::getKind, r -> r, (a, b) -> a));
    discovered.put(apiVersion, kinds);
    APIResource found = kinds.get(kind);
    if (found == null) {
      throw new WorkloadException(
          Problem.NOT_FOUND,
          "the cluster does not know kind "
              + kind
              + " of "
              + apiVersion
              + "; apply its CustomResourceDefinition first");
    }
    return found;
  }

  private static String required(ObjectNode object, String field, JsonNode value) {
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
