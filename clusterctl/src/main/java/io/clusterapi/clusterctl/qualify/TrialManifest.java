package io.clusterapi.clusterctl.qualify;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.manifest.Limits;
import io.clusterapi.model.manifest.ManifestObject;
import io.clusterapi.model.manifest.Manifests;
import io.clusterapi.model.move.MovingObjects;
import io.clusterapi.model.redaction.FieldRedaction;
import io.clusterapi.model.usage.Usage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The objects of a qualification's cluster. Those that existed before are used, but never changed.
 */
public record TrialManifest(String namespace, String name, List<ObjectNode> objects) {
  static final String CORE = "cluster.x-k8s.io/v1beta2";

  /** On each object that a qualification has created; its value is the cluster's name. */
  private static final String CREATED_FOR = "capi.clusterapi.io/qualification";

  public static TrialManifest parse(String namespace, String name, String yaml) {
    TrialManifest manifest =
        new TrialManifest(
            namespace,
            name,
            Manifests.read(yaml, Limits.DEFAULT).stream().map(ManifestObject::tree).toList());
    if (!manifest.ofKind("Cluster").map(MovingObjects::name).toList().equals(List.of(name))) {
      throw new Failure(
          "The template must have exactly one Cluster, named ${CLUSTER_NAME}.",
          "Correct the file that --from specifies.");
    }
    if (manifest.controlPlaneMachines() == 0 || manifest.workers() == 0) {
      throw new Failure(
          "The test cluster needs a KubeadmControlPlane and a MachineDeployment with at least one Machine each.",
          "Choose another --flavor or --worker-machine-count.");
    }
    return manifest;
  }

  ObjectNode cluster() {
    return ofKind("Cluster").findFirst().orElseThrow();
  }

  private Stream<ObjectNode> ofKind(String kind) {
    return objects.stream().filter(object -> object.path("kind").asText().equals(kind));
  }

  private JsonNode controlPlaneField(String field, String inTopology) {
    return ofKind("KubeadmControlPlane")
        .findFirst()
        .map(plane -> plane.path("spec").path(field))
        .orElse(cluster().at("/spec/topology/" + inTopology));
  }

  public String version() {
    return controlPlaneField("version", "version").asText();
  }

  int controlPlaneMachines() {
    return controlPlaneField("replicas", "controlPlane/replicas").asInt();
  }

  int workers() {
    return Stream.concat(
            ofKind("MachineDeployment").map(one -> one.path("spec")),
            cluster().at("/spec/topology/workers/machineDeployments").valueStream())
        .mapToInt(group -> group.path("replicas").asInt(1))
        .sum();
  }

  /** The values of its Secrets, also decoded. */
  public Set<String> secrets() {
    Set<String> values = new HashSet<>();
    ofKind("Secret")
        .forEach(secret -> {
          values.addAll(FieldRedaction.findSecrets(secret));
          secret.path("data").forEach(value -> values.add(decode(value.asText())));
        });
    return values;
  }

  private static String decode(String base64) {
    try {
      return new String(Base64.getMimeDecoder().decode(base64), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      return base64;
    }
  }

  /** What the user agrees to. */
  public List<String> describe(ApiClient api) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "This creates the cluster %s/%s with Kubernetes %s, through the management API at %s:"
            .formatted(namespace, name, version(), api.server()));
    objects.forEach(object ->
        lines.add(
            "  "
                + title(object)
                + (findStored(api, object).isPresent() ? " (exists, and is used as it is)" : "")));
    lines.add(
        ("Machines: %d for the control plane and %d for workers."
                + " During the tests, the control plane and the workers each temporarily have one extra Machine.")
            .formatted(controlPlaneMachines(), workers()));
    return lines;
  }

  void create(ApiClient api, ObjectNode object) {
    ObjectNode marked = object.deepCopy();
    marked.withObject("/metadata/annotations").put(CREATED_FOR, name);
    api.create(marked);
  }

  /** Whether the object exists, and this qualification has created it. */
  boolean owns(ApiClient api, JsonNode object) {
    return findStored(api, object).filter(this::hasCreated).isPresent();
  }

  /** A topology copies the annotations of its class's templates, and so may a user. */
  boolean hasCreated(ObjectNode stored) {
    boolean own =
        stored.path("kind").asText().equals("Cluster")
            ? MovingObjects.name(stored).equals(name)
            : !Usage.isOfTopology(stored)
                && stored
                    .at("/metadata/labels")
                    .path(Groups.CLUSTER_NAME_LABEL)
                    .asText(name)
                    .equals(name);
    return own && stored.at("/metadata/annotations").path(CREATED_FOR).asText().equals(name);
  }

  /** This manifest with the stored class and templates that it lacks. */
  TrialManifest withClass(List<ObjectNode> stored) {
    List<String> declared = objects.stream().map(TrialManifest::title).toList();
    List<ObjectNode> all = new ArrayList<>(objects);
    for (ObjectNode object : stored) {
      if (object.path("kind").asText().matches("ClusterClass|.*Template")
          && !declared.contains(title(object))) {
        ObjectNode copy = object.deepCopy().retain("apiVersion", "kind", "metadata", "spec");
        copy.withObject("/metadata").retain("name", "namespace");
        all.add(copy);
      }
    }
    return new TrialManifest(namespace, name, all);
  }

  /** Selects only the Machine that {@link #unhealthyPatch} was applied to. */
  ObjectNode healthCheck() {
    ObjectNode check =
        Mapper.json().createObjectNode().put("apiVersion", CORE).put("kind", "MachineHealthCheck");
    check.putObject("metadata").put("namespace", namespace).put("name", name + "-repair");
    check
        .putObject("spec")
        .put("clusterName", name)
        .withObject("/selector/matchLabels")
        .put(CREATED_FOR, name);
    return check;
  }

  ObjectNode unhealthyPatch() {
    ObjectNode patch = Mapper.json().createObjectNode();
    patch.withObject("/metadata/labels").put(CREATED_FOR, name);
    patch.withObject("/metadata/annotations").put("cluster.x-k8s.io/remediate-machine", "");
    return patch;
  }

  static Optional<ObjectNode> findStored(ApiClient api, JsonNode object) {
    return api.get(
        object.path("apiVersion").asText(),
        object.path("kind").asText(),
        object.at("/metadata/namespace").asText(),
        MovingObjects.name(object));
  }

  static String title(JsonNode object) {
    return object.path("kind").asText() + " " + MovingObjects.name(object);
  }

  /** Omits the objects, which may be Secrets. */
  @Override
  public String toString() {
    return namespace + "/" + name;
  }
}
