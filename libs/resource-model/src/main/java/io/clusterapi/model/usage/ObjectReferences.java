package io.clusterapi.model.usage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Owner;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.ProviderDescriptor;
import io.clusterapi.model.UsedObject;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The references by name that lead from a cluster's objects to shared objects. */
public final class ObjectReferences {
  /** On a ClusterClass: the other namespaces that may use it, with commas, or {@code *}. */
  public static final String CLASS_NAMESPACES = "topology.cluster.x-k8s.io/allowed-namespaces";

  private static final String CONTROL_PLANE_LABEL = "cluster.x-k8s.io/control-plane";
  private static final String MACHINE_TEMPLATE = "machine.cluster.x-k8s.io/infrastructure-template";
  private static final Set<String> TEMPLATE_USERS =
      Set.of("MachineDeployment", "MachineSet", "Machine", "KubeadmControlPlane", "ClusterClass");

  private ObjectReferences() {}

  /** What a kind is to the clusters whose references lead to it; empty if none can. */
  public static Optional<Need> findNeed(Kind used) {
    if (Usage.isTemplate(used)) {
      return Optional.of(Need.TEMPLATE);
    }
    return switch (used.kind()) {
      case "ClusterClass" -> Optional.of(Need.CLASS);
      case "SnapshotStore" -> Optional.of(Need.SAFEGUARD);
      case "Secret" -> Optional.of(Need.CREDENTIALS);
      default -> Usage.isIdentity(used) ? Optional.of(Need.CREDENTIALS) : Optional.empty();
    };
  }

  /** Whether objects of one kind can name objects of another. */
  public static boolean canName(Kind user, Kind used) {
    return findNeed(used)
        .filter(need ->
            switch (need) {
              case TEMPLATE -> TEMPLATE_USERS.contains(user.kind());
              case CLASS -> user.kind().equals("Cluster");
              case SAFEGUARD -> user.kind().equals("EtcdSnapshotSchedule");
              default ->
                  ProviderCatalog.of(user.owner()).isPresent()
                      && (Usage.isIdentity(user) || Usage.isFoundation(user));
            })
        .isPresent();
  }

  /** The services whose objects could name this one. Most Secrets lack the keys of every cloud. */
  public static List<Owner> findServices(Kind kind, JsonNode object) {
    if (kind.type() == Secret.class) {
      return ProviderCatalog.all().stream()
          .filter(provider -> provider.mayHoldCredentials(object.path("data")))
          .map(ProviderDescriptor::owner)
          .toList();
    }
    return Usage.isIdentity(kind)
        ? List.of(kind.owner())
        : Kinds.all().stream()
            .filter(user -> canName(user, kind))
            .map(Kind::owner)
            .distinct()
            .toList();
  }

  /** Strings that the JSON of every such user contains. Credentials may be named by a default. */
  public static List<String> findWords(Kind user, Kind used, String name) {
    if (user.kind().equals("Machine")) {
      return List.of(used + "/" + name, CONTROL_PLANE_LABEL);
    }
    return findNeed(used).equals(Optional.of(Need.CREDENTIALS)) ? List.of() : List.of(name);
  }

  /**
   * The objects that one object names.
   *
   * @param identityNamespace holds the Secrets of the provider's cluster-scoped identities
   */
  public static List<UsedObject> of(Kind kind, JsonNode object, String identityNamespace) {
    String namespace = object.at("/metadata/namespace").asText();
    JsonNode spec = object.path("spec");
    return switch (kind.kind()) {
      case "Cluster" -> ofCluster(object);
      case "ClusterClass" -> read(namespace, spec.findValues("templateRef"));
      case "MachineDeployment", "MachineSet" ->
          read(
              namespace,
              List.of(
                  spec.at("/template/spec/infrastructureRef"),
                  spec.at("/template/spec/bootstrap/configRef")));
      case "KubeadmControlPlane" -> ofControlPlane(object, namespace);
      case "Machine" -> ofMachine(object, namespace);
      case "EtcdSnapshotSchedule" ->
          List.of(new UsedObject("SnapshotStore", namespace, spec.path("storeName").asText()));
      default ->
          ProviderCatalog.of(kind.owner()).stream()
              .flatMap(provider -> Stream.of(provider.usedObjects(), provider.usedSecrets()))
              .flatMap(readers -> Stream.ofNullable(readers.get(kind.kind())))
              .flatMap(reader -> reader.read(spec, namespace, identityNamespace).stream())
              .toList();
    };
  }

  /** The control plane, infrastructure cluster and class of a Cluster. */
  public static List<UsedObject> ofCluster(JsonNode cluster) {
    String namespace = cluster.at("/metadata/namespace").asText();
    List<UsedObject> used =
        new ArrayList<>(
            read(
                namespace,
                List.of(
                    cluster.at("/spec/controlPlaneRef"), cluster.at("/spec/infrastructureRef"))));
    if (cluster.at("/spec/topology/classRef") instanceof ObjectNode reference) {
      used.add(
          new UsedObject(
              "ClusterClass",
              reference.path("namespace").asText(namespace),
              reference.path("name").asText()));
    }
    return used;
  }

  private static List<UsedObject> ofControlPlane(JsonNode controlPlane, String namespace) {
    JsonNode declared = controlPlane.at("/spec/machineTemplate/spec/infrastructureRef");
    return Stream.of(
            declared.path("name"),
            controlPlane.at("/metadata/annotations").path(UsageMarks.RUNNING_TEMPLATE))
        .filter(JsonNode::isTextual)
        .map(name -> new UsedObject(declared.path("kind").asText(), namespace, name.asText()))
        .toList();
  }

  /** A prune may arrive before the control plane has planned the edit that renames its template. */
  private static List<UsedObject> ofMachine(JsonNode machine, String namespace) {
    // KIND.GROUP/NAME
    String[] template =
        machine.at("/metadata/annotations").path(MACHINE_TEMPLATE).asText().split("\\.[^/]*/", 2);
    return template.length == 2 && machine.at("/metadata/labels").has(CONTROL_PLANE_LABEL)
        ? List.of(new UsedObject(template[0], namespace, template[1]))
        : List.of();
  }

  private static List<UsedObject> read(String namespace, List<JsonNode> references) {
    return references.stream()
        .filter(JsonNode::isObject)
        .map(one -> new UsedObject(one.path("kind").asText(), namespace, one.path("name").asText()))
        .toList();
  }

  /**
   * Anybody can name the class or identity of another namespace, so such a user counts only with
   * consent.
   *
   * @param labels of the user's namespace; empty while they are unknown
   */
  public static boolean consents(
      Kind kind, JsonNode used, String namespace, Optional<Map<String, String>> labels) {
    if (kind.kind().equals("ClusterClass")) {
      return listsNamespace(
          used.at("/metadata/annotations").path(CLASS_NAMESPACES).asText(), namespace);
    }
    return used.path("spec").isObject()
        && ProviderCatalog.of(kind.owner())
            .filter(provider -> provider.mayLend(used.path("spec"), namespace, labels))
            .isPresent();
  }

  /** Whether a value of {@link #CLASS_NAMESPACES} admits a namespace. */
  public static boolean listsNamespace(String allowed, String namespace) {
    return Arrays.stream(allowed.split(",", -1))
        .map(String::strip)
        .anyMatch(entry -> entry.equals("*") || entry.equals(namespace));
  }
}
