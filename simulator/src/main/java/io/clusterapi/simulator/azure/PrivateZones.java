package io.clusterapi.simulator.azure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Documents;
import io.clusterapi.simulator.cloud.Resource;
import io.netty.util.NetUtil;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/** Private DNS zones, their links to virtual networks, and their A records. */
final class PrivateZones {
  private PrivateZones() {}

  static ObjectNode zone(ArmCall call, ObjectNode document, Optional<Resource> existing) {
    if (!call.id().name().matches("([-\\w]{1,63}\\.){1,33}[-\\w]{1,63}")) {
      throw ArmError.invalid(
          "BadRequest",
          "The zone name '%s' does not have two or more valid labels.".formatted(call.id().name()));
    }
    return null;
  }

  static ObjectNode link(ArmCall call, ObjectNode document, Optional<Resource> existing) {
    String zone = call.parent().text("name");
    String network = network(document);
    if (network.isEmpty() || !document.at("/properties/registrationEnabled").isBoolean()) {
      throw ArmError.invalid("BadRequest", "A link needs virtualNetwork and registrationEnabled.");
    }
    if (existing.filter(old -> !network(old.shown()).equals(network)).isPresent()) {
      throw ArmError.invalid("BadRequest", "The virtual network of a link cannot be changed.");
    }
    for (Resource other : call.list(AzureType.DNS_LINK.arm())) {
      boolean sameName = ArmId.parse(other.text("id")).parent().name().equalsIgnoreCase(zone);
      if (sameName
          && network(other.shown()).equals(network)
          && !other.id().equals(call.id().key())) {
        throw ArmError.invalid(
            "BadRequest",
            "The virtual network is already linked to a zone '%s' by %s."
                .formatted(zone, other.text("id")));
      }
    }
    return null;
  }

  /** The key of a link's network. */
  static String network(JsonNode link) {
    return link.at("/properties/virtualNetwork/id").asText().toLowerCase(Locale.ROOT);
  }

  /** A record changes at once, without an operation. */
  static ArmAnswer putRecord(ArmCall call, Optional<Resource> before) {
    String zone = call.parent().text("name");
    ObjectNode document = call.body().deepCopy();
    ObjectNode properties = NetworkShapes.properties(document);
    boolean valid =
        Documents.items(properties.path("aRecords"))
            .allMatch(one -> NetUtil.isValidIpV4Address(one.path("ipv4Address").asText()));
    if (!valid || !properties.path("ttl").isIntegralNumber()) {
      throw ArmError.invalid("BadRequest", "A record set needs a ttl and valid IPv4 addresses.");
    }
    properties.put("fqdn", call.id().name() + "." + zone + ".");
    document.put("id", call.id().text()).put("name", call.id().name());
    document.put("type", AzureType.DNS_RECORD.arm()).put("etag", UUID.randomUUID().toString());
    if (before.isEmpty()) {
      return new ArmAnswer(
          201, Records.create(call, call.id(), document, Documents.object()).shown(), "");
    }
    call.transaction().put(before.get().with(shown -> shown.removeAll().setAll(document)));
    return new ArmAnswer(200, document, "");
  }

  static void checkUnlinked(ArmCall call) {
    List<Resource> links = call.children(call.id(), AzureType.DNS_LINK);
    if (!links.isEmpty()) {
      throw new ArmError(
          409,
          AzureType.DNS_ZONE.inUse(),
          "Cannot delete resource while nested resources exist, such as %s."
              .formatted(links.getFirst().text("id")));
    }
  }

  /** A zone takes its records with it, and a network the links to it. */
  static void removed(ArmCall call, Resource resource) {
    ArmId id = ArmId.parse(resource.text("id"));
    List<Resource> gone = List.of();
    if (id.is(AzureType.DNS_ZONE.arm())) {
      gone = call.children(id, AzureType.DNS_RECORD);
    } else if (id.is(AzureType.NETWORK.arm())) {
      gone =
          call.list(AzureType.DNS_LINK.arm()).stream()
              .filter(link -> network(link.shown()).equals(id.key()))
              .toList();
    }
    gone.forEach(one -> Records.delete(call, one));
  }
}
