package io.clusterapi.model.usage;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Kind;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.ManagedService;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.ProviderCatalog;
import io.clusterapi.model.UsedObject;
import io.clusterapi.model.operations.Protection;
import io.fabric8.kubernetes.api.model.LabelSelector;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The direct tie between an object and Clusters: it belongs to one, or selects them. Longer paths
 * consist of {@link ObjectReferences}.
 *
 * @param cluster the only Cluster that can use the object; empty if any in the namespace can
 * @param includes whether such a Cluster does
 */
public record Usage(Need need, String namespace, String cluster, Predicate<UsingCluster> includes) {
  /** Cluster API's contract gives templates this suffix. */
  public static boolean isTemplate(Kind kind) {
    return kind.kind().endsWith("Template");
  }

  /** A topology manages its own copies, and the owner of a finalizer must see the deletion. */
  public static boolean isRetainable(Kind kind, JsonNode object) {
    return isTemplate(kind) && object.at("/metadata/finalizers").isEmpty() && !isOfTopology(object);
  }

  /** Whether a Cluster's topology has created the object, and deletes it. */
  public static boolean isOfTopology(JsonNode object) {
    return object.at("/metadata/labels").has("topology.cluster.x-k8s.io/owned");
  }

  public static boolean isDeletionAllowed(JsonNode object) {
    return object
        .at("/metadata/annotations")
        .path(Protection.ALLOW_DELETION)
        .asText()
        .equals("true");
  }

  /** Whether clusters cannot call their cloud without it. A controller identity only restricts. */
  public static boolean isIdentity(Kind kind) {
    return kind.kind().endsWith("Identity") && !kind.kind().endsWith("ControllerIdentity");
  }

  /** Whether a Cluster's {@code controlPlaneRef} or {@code infrastructureRef} can name the kind. */
  public static boolean isFoundation(Kind kind) {
    return (ManagedService.isOfControlPlane(kind.group(), kind.kind()) && !isTemplate(kind))
        || (kind.group().equals(Groups.INFRASTRUCTURE) && kind.kind().endsWith("Cluster"));
  }

  /**
   * @param member the Cluster that the object names or that has adopted it; empty for none
   */
  public static Optional<Usage> of(Kind kind, JsonNode object, String member) {
    String namespace = object.at("/metadata/namespace").asText();
    String name = object.at("/metadata/name").asText();
    if (isFoundation(kind)) {
      // An adopted object still runs the cluster after a mistaken edit of the reference.
      UsedObject self = new UsedObject(kind.kind(), namespace, name);
      return Optional.of(
          new Usage(
              Need.FOUNDATION,
              namespace,
              member,
              cluster -> cluster.name().equals(member) || cluster.references().contains(self)));
    }
    return switch (kind.kind()) {
      case "Namespace" -> Optional.of(new Usage(Need.NAMESPACE, name, "", _ -> true));
      case "Secret" -> ofMember(Need.KEYS, namespace, findKeyOwner(name));
      case "MachineHealthCheck" -> ofMember(Need.SAFEGUARD, namespace, member);
      // A Cluster of another namespace names its policy, and so stays held without it.
      case "MaintenanceWindow", "RolloutPolicy", "WorkloadCheck", "EtcdSnapshotSchedule" ->
          ofSelectors(Need.SAFEGUARD, namespace, object);
      case "HelmChartProxy" -> ofSelectors(Need.CHART, namespace, object);
      default -> ofMember(Need.INSTANCES, namespace, runsInstances(kind, object) ? member : "");
    };
  }

  /** The live Clusters among these that use the object. */
  public List<ObjectUser> findUsers(List<UsingCluster> clusters) {
    return clusters.stream()
        .filter(one -> !one.deleting() && includes.test(one))
        .sorted(Comparator.comparing(UsingCluster::name))
        .map(one -> ObjectUser.of(one, need))
        .toList();
  }

  private static Optional<Usage> ofMember(Need need, String namespace, String member) {
    return member.isEmpty()
        ? Optional.empty()
        : Optional.of(new Usage(need, namespace, member, cluster -> cluster.name().equals(member)));
  }

  private static Optional<Usage> ofSelectors(Need need, String namespace, JsonNode object) {
    List<LabelSelector> selectors =
        object.path("spec").findValues("clusterSelector").stream()
            .map(selector -> Mapper.value(selector, LabelSelector.class))
            .toList();
    return Optional.of(
        new Usage(
            need,
            namespace,
            "",
            cluster ->
                selectors.stream()
                    .anyMatch(selector -> LabelSelectors.matches(selector, cluster.labels()))));
  }

  /** A Cluster finds its keys by its own name, so a user's own keys need no label. */
  private static String findKeyOwner(String secret) {
    int dash = secret.lastIndexOf('-');
    return dash > 0 && Protection.KEY_SUFFIXES.contains(secret.substring(dash + 1))
        ? secret.substring(0, dash)
        : "";
  }

  /**
   * A Machine with a controller is drained and replaced. The deletion of its infrastructure machine
   * terminates the instance at once, even the last one of etcd.
   */
  private static boolean runsInstances(Kind kind, JsonNode object) {
    JsonNode owners = object.at("/metadata/ownerReferences");
    List<String> ownerKinds = owners.findValuesAsText("kind");
    return switch (kind.kind()) {
      case "MachineDeployment", "MachinePool" -> true;
      case "MachineSet" -> object.at("/spec/replicas").asInt(1) > 0;
      case "Machine" ->
          owners.valueStream().noneMatch(owner -> owner.path("controller").asBoolean());
      default ->
          ownerKinds.contains("MachinePool")
              || (ownerKinds.contains("Machine") && kind.group().equals(Groups.INFRASTRUCTURE))
              || ManagedService.isAttached(kind.kind())
              || ProviderCatalog.of(kind.owner())
                  .filter(provider -> provider.poolKinds().contains(kind.kind()))
                  .isPresent();
    };
  }
}
