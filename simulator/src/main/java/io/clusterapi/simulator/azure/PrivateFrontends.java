package io.clusterapi.simulator.azure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.cloud.Documents;
import io.clusterapi.simulator.cloud.Resource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Azure's rules for load balancers with addresses in a subnet. */
final class PrivateFrontends {
  /** Hidden field with the loopback address at which an internal load balancer is reached. */
  static final String STAND_IN = "standIn";

  private static final String FRONTENDS = "/properties/frontendIPConfigurations";

  private PrivateFrontends() {}

  static boolean isInternal(JsonNode balancer) {
    return Documents.items(balancer.at(FRONTENDS))
        .anyMatch(one -> one.path("properties").has("subnet"));
  }

  static void check(ArmCall call, ObjectNode balancer) {
    boolean internal = isInternal(balancer);
    for (JsonNode frontend : balancer.at(FRONTENDS)) {
      ObjectNode inner = NetworkShapes.properties((ObjectNode) frontend);
      if (internal && inner.has("publicIPAddress")) {
        throw ArmError.invalid(
            "LoadBalancerCannotHaveBothPublicAndPrivateFrontends",
            "Load balancer %s has frontends with a subnet and with a public address."
                .formatted(call.id().name()));
      }
      for (JsonNode zone : frontend.path("zones")) {
        if (!internal
            || balancer.has("extendedLocation")
            || !AzureInventory.zones(balancer.path("location").asText()).contains(zone.asText())) {
          throw ArmError.invalid(
              "InvalidAvailabilityZone",
              "Frontend %s cannot be in zone %s."
                  .formatted(frontend.path("name").asText(), zone.asText()));
        }
      }
      if (internal) {
        address(call, inner);
      }
    }
    if (internal && !balancer.at("/properties/outboundRules").isEmpty()) {
      throw ArmError.invalid(
          "OutboundRuleCannotReferencePrivateFrontend",
          "An outbound rule needs a frontend with a public address.");
    }
  }

  private static void address(ArmCall call, ObjectNode frontend) {
    ArmId id = ArmId.parse(frontend.at("/subnet/id").asText());
    Resource subnet = call.find(id).orElseThrow(() -> ArmError.notFound(id));
    Set<String> taken = BalancerShapes.addressesOfOthers(call, subnet);
    String address = frontend.path("privateIPAddress").asText();
    if (address.isEmpty()) {
      if (frontend.path("privateIPAllocationMethod").asText().equals("Static")) {
        throw ArmError.invalid("PrivateIPAddressMissing", "A static frontend needs an address.");
      }
      frontend.put("privateIPAddress", NetworkShapes.range(subnet).free(taken));
      return;
    }
    Ranges range =
        NetworkShapes.ranges(subnet).stream()
            .filter(one -> one.contains(address))
            .findFirst()
            .orElseThrow(() ->
                ArmError.invalid(
                    "PrivateIPAddressNotInSubnet",
                    "Private static IP address %s does not belong to the range of subnet %s."
                        .formatted(address, id.name())));
    if (range.reserves(address)) {
      throw ArmError.invalid(
          "PrivateIPAddressInReservedRange",
          "Private static IP address %s falls within the reserved range of subnet %s."
              .formatted(address, id.name()));
    }
    if (taken.contains(address)) {
      throw ArmError.invalid(
          "PrivateIPAddressIsAllocated",
          "Private static IP address %s is already allocated.".formatted(address));
    }
  }

  /** An IP configuration is behind one public and one internal load balancer at most. */
  static void checkPools(ArmCall call, JsonNode configuration) {
    Map<Boolean, String> balancers = new HashMap<>();
    for (JsonNode pool : configuration.path("loadBalancerBackendAddressPools")) {
      ArmId id = ArmId.parse(pool.path("id").asText()).parent();
      Resource balancer = call.find(id).orElseThrow(() -> ArmError.notFound(id));
      String other = balancers.put(isInternal(balancer.shown()), id.key());
      if (other != null && !other.equals(id.key())) {
        throw ArmError.invalid(
            "NetworkInterfaceUsesMultipleLoadBalancersOfSameType",
            "Network interface %s references more than one load balancer of the same type."
                .formatted(call.id().name()));
      }
    }
  }
}
