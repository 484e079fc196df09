package io.clusterapi.model.infrastructure.vsphere.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.ChangedPaths;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.ipam.Ip;
import io.clusterapi.model.ipam.IpRange;
import java.util.Optional;

/** Rules of pools, claims and addresses. */
final class IpamRules {
  private IpamRules() {}

  static final class Claim implements Rules {
    @Override
    public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
      existing.ifPresent(old -> ChangedPaths.refuse(object, old, "spec", problems));
    }
  }

  static final class Address implements Rules {
    @Override
    public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
      existing.ifPresent(old -> ChangedPaths.refuse(object, old, "spec", problems));
      JsonNode spec = object.path("spec");
      Optional<Ip> address = Ip.parse(spec.path("address").asText());
      if (address.isEmpty()) {
        problems.invalid("spec.address", spec.path("address"), "must be an IPv4 or IPv6 address");
      } else {
        network(spec, address.get(), problems);
      }
    }
  }

  static final class Pool implements Rules {
    @Override
    public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
      JsonNode spec = object.path("spec");
      Optional<IpRange> network =
          IpRange.parse(spec.at("/addresses/0").asText())
              .flatMap(first -> network(spec, first.firstAddress(), problems));
      ranges(spec, "addresses", network, problems);
      ranges(spec, "excludedAddresses", Optional.empty(), problems);
    }

    private static void ranges(
        JsonNode spec, String field, Optional<IpRange> network, Problems problems) {
      for (int i = 0; i < spec.path(field).size(); i++) {
        JsonNode text = spec.path(field).get(i);
        String path = "spec." + field + "[" + i + "]";
        Optional<IpRange> range = IpRange.parse(text.asText());
        if (range.isEmpty()) {
          problems.invalid(
              path,
              text,
              "must be an address, a range such as 10.0.0.5-10.0.0.9, or in CIDR notation");
        } else if (network.isPresent() && !network.get().contains(range.get())) {
          problems.invalid(
              path,
              text,
              "must be within %s/%d, the network defined by the pool's first address and its prefix"
                  .formatted(network.get().firstAddress(), spec.path("prefix").asInt()));
        }
      }
    }
  }

  /** Checks prefix and gateway, and returns the network if the prefix fits the address. */
  private static Optional<IpRange> network(JsonNode spec, Ip address, Problems problems) {
    int prefix = spec.path("prefix").asInt();
    if (prefix < 0 || prefix > address.bits()) {
      problems.invalid("spec.prefix", spec.path("prefix"), "must be from 0 to " + address.bits());
      return Optional.empty();
    }
    String gateway = spec.path("gateway").asText();
    if (!gateway.isEmpty()
        && Ip.parse(gateway).filter(ip -> ip.bits() == address.bits()).isEmpty()) {
      problems.invalid(
          "spec.gateway",
          gateway,
          "must be an " + (address.isIpv6() ? "IPv6" : "IPv4") + " address");
    }
    return Optional.of(IpRange.network(address, prefix));
  }
}
