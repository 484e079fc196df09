package io.clusterapi.azure.lifecycle;

import io.clusterapi.azure.planning.PartKeys;
import io.clusterapi.model.infrastructure.azure.AzureClusterSpec;
import io.clusterapi.model.infrastructure.azure.NetworkSpec.SubnetSpec;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The ranges that neither the user nor admission has set. */
final class OpenRanges {
  private OpenRanges() {}

  /** Writes Azure's ranges into the spec. Machines get IPv6 only where the user declares it. */
  static void fill(AzureClusterSpec spec, Parts parts) {
    var vnet = spec.networkSpec.vnet;
    if (vnet != null && vnet.cidrBlocks == null) {
      vnet.cidrBlocks = find(parts, PartKeys.KEY_NETWORK, true).orElse(null);
    }
    for (SubnetSpec subnet : openSubnets(spec).values()) {
      subnet.cidrBlocks = find(parts, PartKeys.subnet(subnet.name), false).orElse(null);
    }
  }

  /** The remedy for a subnet that Azure refuses with its default range; empty for other parts. */
  static String remedy(AzureClusterSpec spec, PartState failed) {
    return openSubnets(spec).entrySet().stream()
        .filter(
            open -> !failed.adopted() && failed.key().equals(PartKeys.subnet(open.getValue().name)))
        .map(open ->
            " If the default range does not fit the network, set a range in %s.cidrBlocks"
                .formatted(open.getKey()))
        .findFirst()
        .orElse("");
  }

  private static Optional<List<String>> find(Parts parts, String key, boolean withIpv6) {
    return parts
        .ready(key)
        .map(part ->
            Stream.of(part.attribute(PartKeys.RANGES).split(","))
                .filter(range -> !range.isEmpty() && (withIpv6 || !range.contains(":")))
                .toList())
        .filter(ranges -> !ranges.isEmpty());
  }

  /** By their paths. */
  private static Map<String, SubnetSpec> openSubnets(AzureClusterSpec spec) {
    Map<String, SubnetSpec> all = new LinkedHashMap<>();
    spec.networkSpec.subnets.forEach(
        subnet -> all.put("spec.networkSpec.subnets[" + all.size() + "]", subnet));
    if (spec.bastionSpec != null && spec.bastionSpec.azureBastion != null) {
      all.put("spec.bastionSpec.azureBastion.subnet", spec.bastionSpec.azureBastion.subnet);
    }
    all.values().removeIf(subnet -> subnet.cidrBlocks != null);
    return all;
  }
}
