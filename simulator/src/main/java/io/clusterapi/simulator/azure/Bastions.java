package io.clusterapi.simulator.azure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Resource;
import java.util.Optional;

/** Bastion hosts. They forward nothing. */
final class Bastions {
  private static final String SUBNET = "AzureBastionSubnet";
  private static final int LONGEST_PREFIX = 27;

  private Bastions() {}

  static ObjectNode bastion(ArmCall call, ObjectNode document, Optional<Resource> existing) {
    ObjectNode properties = NetworkShapes.properties(document);
    JsonNode configuration = properties.at("/ipConfigurations/0/properties");
    if (!configuration.has("subnet") || !configuration.has("publicIPAddress")) {
      throw ArmError.invalid(
          "InvalidRequestFormat", "A bastion needs a subnet and a public address.");
    }
    ArmId id = ArmId.parse(configuration.at("/subnet/id").asText());
    Resource subnet = call.find(id).orElseThrow(() -> ArmError.notFound(id));
    if (!id.name().equals(SUBNET) || NetworkShapes.range(subnet).length() > LONGEST_PREFIX) {
      throw ArmError.invalid(
          "InvalidBastionSubnet",
          "A bastion needs a subnet named %s with a prefix of /%d or larger."
              .formatted(SUBNET, LONGEST_PREFIX));
    }
    if (References.userOf(call, id)
        .filter(user -> !user.id().equals(call.id().key()))
        .isPresent()) {
      throw ArmError.invalid(
          "MultipleBastionHostsInVnet",
          "The subnet %s holds another resource.".formatted(id.text()));
    }
    NetworkShapes.unusedAddress(call, configuration.at("/publicIPAddress/id").asText());
    if (!isStandard(document) && properties.path("enableTunneling").asBoolean()) {
      throw ArmError.invalid(
          "BastionHostFeatureNotSupportedForSku", "Tunneling needs the sku Standard.");
    }
    if (!isStandard(document) && existing.filter(old -> isStandard(old.shown())).isPresent()) {
      throw ArmError.invalid(
          "BastionHostSkuDowngradeNotAllowed", "A bastion cannot be downgraded.");
    }
    return null;
  }

  private static boolean isStandard(JsonNode document) {
    return document.at("/sku/name").asText().equals("Standard");
  }
}
