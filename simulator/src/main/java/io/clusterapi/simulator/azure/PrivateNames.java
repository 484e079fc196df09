package io.clusterapi.simulator.azure;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.simulator.cloud.Documents;
import io.clusterapi.simulator.cloud.Resource;
import io.clusterapi.simulator.cloud.World;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The names that lead to internal load balancers. A name does so if its record has the load
 * balancer's address and its zone is linked to the load balancer's network.
 */
final class PrivateNames {
  /** The domain of upstream's default zones. No other name server is asked about it. */
  private static final String DEFAULT_DOMAIN = ".capz.io";

  private final World world;

  PrivateNames(World world) {
    this.world = world;
  }

  /** The names of one frontend of a load balancer. */
  List<String> of(JsonNode frontend) {
    String subnet = frontend.at("/properties/subnet/id").asText();
    if (subnet.isEmpty()) {
      return List.of();
    }
    String network = ArmId.parse(subnet).parent().key();
    String address = frontend.at("/properties/privateIPAddress").asText();
    List<String> zones =
        all(AzureType.DNS_LINK)
            .filter(link -> PrivateZones.network(link.shown()).equals(network))
            .map(link -> ArmId.parse(link.id()).parent().key())
            .toList();
    return all(AzureType.DNS_RECORD)
        .filter(record ->
            Documents.anyWhere(record.shown().at("/properties/aRecords"), "ipv4Address", address))
        .map(record -> ArmId.parse(record.id()))
        .filter(record -> zones.contains(record.parent().key()))
        .map(record -> record.name() + "." + record.parent().name())
        .toList();
  }

  /** Whether the name, in lower case, is in a private zone. */
  boolean covers(String name) {
    return name.endsWith(DEFAULT_DOMAIN)
        || all(AzureType.DNS_ZONE)
            .anyMatch(zone -> name.endsWith("." + zone.text("name").toLowerCase(Locale.ROOT)));
  }

  private Stream<Resource> all(AzureType type) {
    return world.everywhere(AzureCloud.CLOUD, ArmCall.typeKey(type.arm())).stream();
  }
}
