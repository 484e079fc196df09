package io.clusterapi.model.infrastructure.azure.descriptor;

import static io.clusterapi.model.move.MovingObjects.annotate;
import static io.clusterapi.model.move.MovingObjects.annotation;
import static io.clusterapi.model.move.MovingObjects.name;
import static io.clusterapi.model.move.MovingObjects.namespace;
import static io.clusterapi.model.move.MovingObjects.uid;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.move.MovingObjects;
import io.clusterapi.model.move.UpstreamLayout;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Upstream keeps group, network, subnets and gateways through objects of Azure Service Operator. It
 * makes them again for a cluster of ours, and manages what has its tag, which we set.
 */
final class AzureLayout implements UpstreamLayout {
  private static final String OWNER = "capi.clusterapi.io/owner-uid";
  private static final String NETWORK = "network.azure.com";

  @Override
  public String clusterKind() {
    return "AzureCluster";
  }

  @Override
  public Map<String, String> companions() {
    return Map.of(
        "ResourceGroup",
        "resources.azure.com",
        "VirtualNetwork",
        NETWORK,
        "VirtualNetworksSubnet",
        NETWORK,
        "NatGateway",
        NETWORK,
        "BastionHost",
        NETWORK,
        "PrivateEndpoint",
        NETWORK,
        "PrivateDnsZone",
        NETWORK);
  }

  /** Under any other policy, deleting a ResourceGroup deletes the cluster. */
  @Override
  public boolean isDetached(JsonNode companion) {
    return Set.of("skip", "detach-on-delete")
        .contains(annotation(companion, "serviceoperator.azure.com/reconcile-policy"));
  }

  /** Upstream saves the policy in an annotation of its own while the cluster is paused. */
  @Override
  public Optional<String> findLostRetention(JsonNode companion) {
    return Stream.of(
            "serviceoperator.azure.com/reconcile-policy",
            "sigs.k8s.io/cluster-api-provider-azure-pre-pause-reconcile-policy")
        .map(key -> annotation(companion, key))
        .filter("detach-on-delete"::equals)
        .findFirst()
        .map(policy ->
            ("%s has the reconcile policy %s, but the migration does not keep that policy, so"
                    + " deleting the cluster later would also delete this Azure resource."
                    + " To keep a resource group or a network, remove its tag"
                    + " sigs.k8s.io_cluster-api-provider-azure_cluster_NAME in Azure before the migration.")
                .formatted(MovingObjects.key(companion), policy));
  }

  /** Upstream labels the azure.json that it keeps current. From now on, the provider does that. */
  @Override
  public void arrive(MovingObjects objects) {
    for (ObjectNode cluster : objects.ofKind("Cluster")) {
      findConfigs(cluster, objects)
          .filter(
              secret -> secret.at("/metadata/labels").path(name(cluster)).asText().equals("owned"))
          .forEach(secret ->
              objects
                  .referredTo(cluster, "/spec/infrastructureRef")
                  .ifPresent(owner -> annotate(secret, OWNER, uid(owner))));
    }
  }

  @Override
  public void depart(MovingObjects objects) {
    for (ObjectNode cluster : objects.ofKind("Cluster")) {
      objects
          .referredTo(cluster, "/spec/infrastructureRef")
          .ifPresent(owner ->
              findConfigs(cluster, objects)
                  .filter(secret -> annotation(secret, OWNER).equals(uid(owner)))
                  .forEach(
                      secret -> secret.withObject("/metadata/labels").put(name(cluster), "owned")));
    }
  }

  /** Upstream marks the cloud provider's configuration only by the end of its name. */
  private static Stream<ObjectNode> findConfigs(ObjectNode cluster, MovingObjects objects) {
    return objects.ofKind("Secret").stream()
        .filter(secret ->
            namespace(secret).equals(namespace(cluster)) && name(secret).endsWith("-azure-json"));
  }
}
