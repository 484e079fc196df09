package io.clusterapi.model.infrastructure.maas.descriptor;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.move.MovingObjects;
import io.clusterapi.model.move.UpstreamLayout;

/**
 * Upstream needs only the providerIDs and the endpoint, whose host it takes for its name in MAAS.
 */
final class MaasLayout implements UpstreamLayout {
  @Override
  public String clusterKind() {
    return "MaasCluster";
  }

  /** Before its version 0.9, upstream keeps the failure domains in a map by name. */
  @Override
  public void arrive(MovingObjects objects) {
    for (ObjectNode cluster : objects.ofKind(clusterKind())) {
      if (cluster.at("/status/failureDomains") instanceof ObjectNode byName) {
        ArrayNode list = cluster.withObjectProperty("status").putArray("failureDomains");
        byName.forEachEntry((name, domain) ->
            list.addObject()
                .put("name", name)
                .put("controlPlane", domain.path("controlPlane").asBoolean()));
      }
    }
  }

  @Override
  public void depart(MovingObjects objects) {
    for (ObjectNode cluster : objects.ofKind(clusterKind())) {
      if (cluster.at("/status/network/dnsName").asText().isEmpty()) {
        objects.refuse(
            cluster,
            ("has a custom spec.controlPlaneEndpoint, %s.\nThe upstream provider would point that DNS"
                    + " name to the machines, so this cluster cannot be moved to upstream Cluster API.")
                .formatted(cluster.at("/spec/controlPlaneEndpoint/host").asText()));
      }
    }
    objects
        .ofKind("MaasClusterTemplate")
        .forEach(template ->
            objects.refuse(
                template,
                "is of a kind that the upstream provider does not have.\nA MAAS cluster that uses a"
                    + " ClusterClass cannot be moved to upstream Cluster API."));
  }
}
