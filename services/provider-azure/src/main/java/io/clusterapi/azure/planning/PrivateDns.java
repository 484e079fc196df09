package io.clusterapi.azure.planning;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.infrastructure.azure.NetworkSpec.VnetPeeringSpec;
import io.clusterapi.provider.part.PartSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The zone with the name of a private API server, its record, and its links to networks. */
final class PrivateDns {
  private static final String GLOBAL = "global";
  private static final int TTL_SECONDS = 300;

  private final Place place;
  private final ClusterResources resources;
  private final String zone;
  private final String group;

  /**
   * @param cluster name of the Cluster
   */
  PrivateDns(Place place, ClusterResources resources, String cluster) {
    this.place = place;
    this.resources = resources;
    this.zone = place.privateZone(cluster);
    String declared = place.network().privateDNSZoneResourceGroup;
    this.group = Place.named(declared) ? declared : place.group();
  }

  List<PartSpec> parts(String ownerUid) {
    if (!place.isPrivate() || "None".equals(place.network().privateDNSZone)) {
      return List.of();
    }
    List<PartSpec> specs = new ArrayList<>();
    PartSpec own =
        part(PartKeys.KEY_DNS_ZONE, ArmType.DNS_ZONE, zone, Json.object("location", GLOBAL));
    // What depends on the cluster's group counts as deleted with it.
    specs.add(group.equalsIgnoreCase(place.group()) ? own.dependsOn(PartKeys.KEY_GROUP) : own);
    specs.add(link(place.networkName(), place.networkId()).after(PartKeys.KEY_NETWORK));
    for (VnetPeeringSpec peering : place.peerings()) {
      specs.add(
          link(
              peering.remoteVnetName,
              place.remoteId(peering, ArmType.NETWORK, peering.remoteVnetName)));
    }
    ObjectNode record =
        Json.object(
            "ttl", TTL_SECONDS,
            "aRecords", Json.array(Json.object("ipv4Address", place.apiFrontend().privateIP)),
            "metadata", Json.object(AzureTags.RECORD_OWNER_UID, ownerUid));
    specs.add(
        part(
                PartKeys.KEY_DNS_RECORD,
                ArmType.DNS_RECORD,
                zone + "/" + Place.API_RECORD,
                Json.object("properties", record))
            .dependsOn(PartKeys.KEY_DNS_ZONE)
            .after(PartKeys.KEY_API_BALANCER));
    return Collections.unmodifiableList(specs);
  }

  private PartSpec link(String network, String networkId) {
    ObjectNode properties =
        Json.object("virtualNetwork", Json.reference(networkId), "registrationEnabled", false);
    return part(
            PartKeys.dnsLink(network),
            ArmType.DNS_LINK,
            zone + "/" + network + "-link",
            Json.object("location", GLOBAL, "properties", properties))
        .dependsOn(PartKeys.KEY_DNS_ZONE);
  }

  private PartSpec part(String key, ArmType type, String path, ObjectNode body) {
    String name = path.substring(path.indexOf('/') + 1);
    return resources
        .document(key, type, type.id(place.subscription(), group, path), body, "", name)
        .watched();
  }
}
