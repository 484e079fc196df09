package io.clusterapi.azure.planning;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.infrastructure.azure.NetworkSpec.VnetPeeringProperties;
import io.clusterapi.model.infrastructure.azure.NetworkSpec.VnetPeeringSpec;
import io.clusterapi.provider.part.PartSpec;
import java.util.ArrayList;
import java.util.List;

/** The peerings of a cluster's network: one in it and one in the other network for each entry. */
final class Peerings {
  private final Place place;
  private final ClusterResources resources;

  Peerings(Place place, ClusterResources resources) {
    this.place = place;
    this.resources = resources;
  }

  /**
   * @param ownNetwork if false, the peerings are looked up only: like subnets they have no tags
   */
  List<PartSpec> parts(boolean ownNetwork) {
    // Azure changes a network by one operation at a time.
    String[] subnets =
        place.subnets().stream()
            .map(one -> PartKeys.subnet(one.name))
            .distinct()
            .toArray(String[]::new);
    List<PartSpec> specs = new ArrayList<>();
    String local = place.networkName();
    for (VnetPeeringSpec peering : place.peerings()) {
      String remote = peering.remoteVnetName;
      String forward = local + "-To-" + remote;
      String reverse = remote + "-To-" + local;
      specs.add(
          peering(
                  forward,
                  ArmType.PEERING.id(
                      place.subscription(), place.networkGroup(), local + "/" + forward),
                  place.remoteId(peering, ArmType.NETWORK, remote),
                  peering.forwardPeeringProperties)
              .dependsOn(PartKeys.KEY_NETWORK)
              .after(subnets));
      // It does not depend on the network, because it stays when Azure deletes the network.
      specs.add(
          peering(
                  reverse,
                  place.remoteId(peering, ArmType.PEERING, remote + "/" + reverse),
                  place.networkId(),
                  peering.reversePeeringProperties)
              .after(PartKeys.peering(forward)));
    }
    return specs.stream().map(spec -> ownNetwork ? spec.watched() : spec.lookedUp()).toList();
  }

  private PartSpec peering(String name, String id, String target, VnetPeeringProperties declared) {
    VnetPeeringProperties settings = declared == null ? new VnetPeeringProperties() : declared;
    ObjectNode properties =
        Json.object(
            "remoteVirtualNetwork", Json.reference(target),
            "allowVirtualNetworkAccess", !Boolean.FALSE.equals(settings.allowVirtualNetworkAccess),
            "allowForwardedTraffic", Boolean.TRUE.equals(settings.allowForwardedTraffic),
            "allowGatewayTransit", Boolean.TRUE.equals(settings.allowGatewayTransit),
            "useRemoteGateways", Boolean.TRUE.equals(settings.useRemoteGateways));
    return resources.document(
        PartKeys.peering(name),
        ArmType.PEERING,
        id,
        Json.object("properties", properties),
        "",
        name);
  }
}
