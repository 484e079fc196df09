package io.clusterapi.simulator.azure.aks;

import static io.clusterapi.simulator.azure.aks.Refusals.require;
import static io.clusterapi.simulator.azure.aks.Refusals.requireParameter;
import static io.clusterapi.simulator.cloud.Documents.arrayOf;
import static io.clusterapi.simulator.cloud.Documents.items;
import static io.clusterapi.simulator.cloud.Documents.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.azure.Ranges;
import io.clusterapi.simulator.cloud.Documents;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks and completes a cluster's {@code networkProfile}. */
final class NetworkProfile {
  private static final List<String> OUTBOUND =
      List.of("managedOutboundIPs", "outboundIPs", "outboundIPPrefixes");

  private NetworkProfile() {}

  /** Whether Pods take their addresses from a subnet. */
  static boolean isFlat(JsonNode network) {
    return plugin(network).equals("azure") && !network.has("networkPluginMode");
  }

  static String plugin(JsonNode network) {
    return network.path("networkPlugin").asText();
  }

  /**
   * @param sent the profile of the request
   * @param nodeGroup the ID of the node resource group
   */
  static void complete(ObjectNode network, JsonNode sent, String nodeGroup) {
    if (!network.has("networkPlugin")) {
      network.put("networkPlugin", "azure").put("networkPluginMode", "overlay");
    }
    Fields.spell(network, "networkPlugin", "azure", "kubenet", "none");
    Fields.spell(network, "loadBalancerSku", "standard", "basic");
    Fields.spell(network, "networkPolicy", "none", "azure", "calico", "cilium");
    if (plugin(network).equals("azure")) {
      Fields.fill(network, object("networkDataplane", "azure"));
    } else {
      requireParameter(!network.has("networkPluginMode"), "networkProfile.networkPluginMode");
    }
    if (network.path("networkDataplane").asText().equals("cilium")) {
      network.put("networkPolicy", "cilium");
    }
    Fields.fill(network, "network");
    if (network.get("advancedNetworking") instanceof ObjectNode advanced) {
      ObjectNode same = object("enabled", advanced.path("enabled").asBoolean());
      Fields.fill(
          advanced,
          object(
              "observability",
              same,
              "security",
              object(
                  "enabled",
                  advanced.path("enabled").asBoolean()
                      && network.path("networkPolicy").asText().equals("cilium"))));
    }
    completeRanges(network);
    completeOutbound(network, sent, nodeGroup);
  }

  private static boolean isDualStack(JsonNode network) {
    return network.path("ipFamilies").size() > 1;
  }

  private static void completeRanges(ObjectNode network) {
    Ranges services = completeRange(network, "serviceCidr", "10.0.0.0/16", "fd61:6b73:1::/108");
    require(services.length() >= 12, "ServiceCidrTooLarge", "The service CIDR is larger than /12.");
    Fields.fill(network, object("dnsServiceIP", services.address(10)));
    require(
        services.contains(network.path("dnsServiceIP").asText()),
        "DnsServiceIpOutOfServiceCidr",
        "The DNS service IP is not within the service CIDR.");
    if (isFlat(network)) {
      network.remove(List.of("podCidr", "podCidrs"));
    } else if (!plugin(network).equals("none") || network.has("podCidr")) {
      Ranges pods = completeRange(network, "podCidr", "10.244.0.0/16", "fd61:6b73:2::/64");
      require(
          !pods.overlaps(services),
          "PodCidrOverlapServiceCidr",
          "The pod CIDR overlaps the service CIDR.");
    }
  }

  /** Each range is there alone, and as the first of a list. */
  private static Ranges completeRange(ObjectNode network, String field, String ipv4, String ipv6) {
    ArrayNode all = Documents.list(network, field + "s");
    String first = network.path(field).asText(all.path(0).asText(ipv4));
    network.put(field, first);
    if (all.isEmpty()) {
      all.add(first);
    }
    requireParameter(all.get(0).asText().equals(first), "networkProfile." + field + "s");
    if (isDualStack(network) && all.size() == 1) {
      all.add(ipv6);
    }
    return Ranges.parse(first);
  }

  private static void completeOutbound(ObjectNode network, JsonNode sent, String nodeGroup) {
    String type = network.path("outboundType").asText();
    if (type.equals("managedNATGateway")) {
      ObjectNode gateway = network.withObjectProperty("natGatewayProfile");
      Fields.fill(gateway, "natGateway");
      gateway.set(
          "effectiveOutboundIPs",
          addresses(nodeGroup, gateway.at("/managedOutboundIPProfile/count").asInt(), 0));
    }
    if (network.path("loadBalancerSku").asText().equals("basic")) {
      return;
    }
    ObjectNode balancer = network.withObjectProperty("loadBalancerProfile");
    Fields.fill(balancer, object("backendPoolType", "nodeIPConfiguration"));
    Fields.spell(balancer, "backendPoolType", "nodeIPConfiguration", "nodeIP");
    if (!type.equals("loadBalancer")) {
      balancer.remove(OUTBOUND).remove("effectiveOutboundIPs");
      return;
    }
    JsonNode wanted = sent.path("loadBalancerProfile");
    if (OUTBOUND.stream().anyMatch(wanted::hasNonNull)) {
      OUTBOUND.stream().filter(field -> !wanted.hasNonNull(field)).forEach(balancer::remove);
    }
    List<JsonNode> own =
        Stream.of("/outboundIPs/publicIPs", "/outboundIPPrefixes/publicIPPrefixes")
            .flatMap(path -> items(balancer.at(path)))
            .toList();
    if (!own.isEmpty()) {
      balancer.set("effectiveOutboundIPs", arrayOf(own));
      return;
    }
    ObjectNode managed = balancer.withObjectProperty("managedOutboundIPs");
    Fields.fill(managed, object("count", 1, "countIPv6", isDualStack(network) ? 1 : 0));
    int ipv6 = managed.path("countIPv6").asInt();
    if (ipv6 == 0) {
      managed.remove("countIPv6");
    }
    balancer.set("effectiveOutboundIPs", addresses(nodeGroup, managed.path("count").asInt(), ipv6));
  }

  private static ArrayNode addresses(String nodeGroup, int count, int ipv6) {
    requireParameter(
        count >= 1 && count <= 100 && ipv6 >= 0 && ipv6 <= 100, "managedOutboundIPs.count");
    return arrayOf(
        IntStream.range(0, count + ipv6)
            .mapToObj(number ->
                object(
                    "id",
                    nodeGroup
                        + "/providers/Microsoft.Network/publicIPAddresses/"
                        + Fields.guid(nodeGroup + number)
                        + (number < count ? "" : "-ipv6")))
            .toList());
  }
}
