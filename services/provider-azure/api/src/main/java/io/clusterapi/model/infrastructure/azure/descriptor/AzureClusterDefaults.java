package io.clusterapi.model.infrastructure.azure.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Trees;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Sets upstream's default names, ranges and load balancers of a cluster on Azure. */
final class AzureClusterDefaults {
  private static final int IDLE_MINUTES = 4;

  private AzureClusterDefaults() {}

  /**
   * @param cluster name of the AzureCluster
   */
  static void apply(ObjectNode object, String path, String cluster, Optional<ObjectNode> existing) {
    ObjectNode spec = Trees.objectAt(object, path);
    if (spec == null) {
      return;
    }
    Trees.setDefault(spec, "azureEnvironment", "AzurePublicCloud");
    Trees.setDefault(spec, "controlPlaneEnabled", true);
    Trees.setDefault(spec, "resourceGroup", cluster);
    ObjectNode network = Trees.objectAt(spec, "networkSpec");
    if (network == null) {
      return;
    }
    Trees.setDefault(network, "vnet.resourceGroup", Trees.text(spec, "resourceGroup"));
    Trees.setDefault(network, "vnet.name", cluster + "-vnet");
    bastion(spec, cluster);
    boolean mayExist =
        AzureRanges.namesNetwork(spec, cluster)
            || existing.filter(AzureIgnoredSettings::hasUsersNetwork).isPresent();
    addSubnets(network, cluster);
    existing.ifPresent(old -> AzureRanges.keepStored(spec, Trees.at(old, path)));
    if (!mayExist) {
      AzureRanges.applyDefaults(spec);
    }
    JsonNode stored =
        existing
            .map(old -> Trees.at(old, path + ".networkSpec.subnets"))
            .orElse(MissingNode.getInstance());
    subnets(network, cluster, subnet -> !hasIpv6(subnet) && !(mayExist && isUsers(subnet, stored)));
    apiServer(spec, network, cluster);
    // A NAT gateway is no way out for subnets with IPv6, so their nodes get a load balancer.
    if (!network.has("nodeOutboundLB")
        && hasIpv6Nodes(network)
        && !Trees.text(network, "apiServerLB.type").equals("Internal")) {
      network.putObject("nodeOutboundLB");
    }
    outbound(network.path("nodeOutboundLB"), cluster, "pip-" + cluster + "-node-outbound");
    outbound(
        network.path("controlPlaneOutboundLB"),
        cluster + "-outbound-lb",
        "pip-" + cluster + "-controlplane-outbound");
    for (JsonNode peering : Trees.at(network, "vnet.peerings")) {
      if (peering instanceof ObjectNode one) {
        Trees.setDefault(one, "resourceGroup", Trees.text(spec, "resourceGroup"));
      }
    }
  }

  private static void addSubnets(ObjectNode network, String cluster) {
    if (!network.has("subnets")) {
      network.putArray("subnets");
    }
    if (!(network.get("subnets") instanceof ArrayNode subnets)) {
      return;
    }
    for (String role : List.of("control-plane", "node")) {
      Set<String> fitting = Set.of(role, "cluster", "all");
      if (subnets.valueStream().noneMatch(subnet -> fitting.contains(Trees.text(subnet, "role")))) {
        subnets.addObject().put("role", role);
      }
    }
    for (JsonNode element : subnets) {
      if (element instanceof ObjectNode subnet && !Trees.text(subnet, "role").equals("bastion")) {
        Trees.setDefault(
            subnet,
            "name",
            cluster + (isForNodes(subnet) ? "-node-subnet" : "-controlplane-subnet"));
      }
    }
  }

  /** An identifier marks an existing subnet. The provider also sets it, but after the gateway. */
  private static boolean isUsers(JsonNode subnet, JsonNode stored) {
    return stored
        .valueStream()
        .filter(old -> old.path("name").equals(subnet.path("name")))
        .findFirst()
        .map(old -> old.has("id") && !old.has("natGateway"))
        .orElse(subnet.has("id"));
  }

  private static void subnets(ObjectNode network, String cluster, Predicate<JsonNode> getsGateway) {
    if (!(network.get("subnets") instanceof ArrayNode subnets)) {
      return;
    }
    int nodes = 0;
    for (JsonNode element : subnets) {
      if (!(element instanceof ObjectNode subnet)) {
        continue;
      }
      switch (subnet.path("role").asText()) {
        case "control-plane" -> {
          Trees.setDefault(subnet, "securityGroup.name", cluster + "-controlplane-nsg");
        }
        case "node", "cluster", "all" -> {
          nodes++;
          Trees.setDefault(subnet, "securityGroup.name", cluster + "-node-nsg");
          Trees.setDefault(subnet, "routeTable.name", cluster + "-node-routetable");
          if (getsGateway.test(subnet)) {
            Trees.setDefault(subnet, "natGateway.name", cluster + "-node-natgw-" + nodes);
          }
          String gateway = Trees.text(subnet, "natGateway.name");
          if (!gateway.isEmpty()) {
            Trees.setDefault(subnet, "natGateway.ip.name", "pip-" + gateway);
          }
        }
        default -> {
          // Azure prescribes the name of the bastion's subnet
        }
      }
    }
    shareRouteTable(subnets);
  }

  /**
   * With IPv6 the cloud provider routes the Pods' ranges, and the control plane needs the routes.
   */
  private static void shareRouteTable(ArrayNode subnets) {
    for (JsonNode node : subnets) {
      String table = Trees.text(node, "routeTable.name");
      if (!isForNodes(node) || table.isEmpty()) {
        continue;
      }
      for (JsonNode element : subnets) {
        if (element instanceof ObjectNode subnet
            && subnet.path("role").asText().equals("control-plane")
            && hasIpv6(subnet)) {
          Trees.setDefault(subnet, "routeTable.name", table);
        }
      }
    }
  }

  static boolean isForNodes(JsonNode subnet) {
    return Set.of("node", "cluster", "all").contains(subnet.path("role").asText());
  }

  private static boolean hasIpv6(JsonNode subnet) {
    return subnet.path("cidrBlocks").valueStream().anyMatch(range -> range.asText().contains(":"));
  }

  private static boolean hasIpv6Nodes(ObjectNode network) {
    return network.path("subnets").valueStream().anyMatch(one -> isForNodes(one) && hasIpv6(one));
  }

  private static void apiServer(ObjectNode spec, ObjectNode network, String cluster) {
    ObjectNode balancer = Trees.objectAt(network, "apiServerLB");
    if (balancer == null) {
      return;
    }
    Trees.setDefault(balancer, "type", "Public");
    boolean internal = balancer.path("type").asText().equals("Internal");
    String name = cluster + (internal ? "-internal-lb" : "-public-lb");
    common(balancer, name, "-backendPool");
    if (!balancer.has("frontendIPs")) {
      ObjectNode frontend = balancer.putArray("frontendIPs").addObject();
      frontend.put("name", Trees.text(balancer, "name") + "-frontEnd");
      if (internal) {
        frontend.put("privateIP", AzureRanges.defaultPrivateAddress(spec));
      } else {
        frontend.putObject("publicIP").put("name", "pip-" + cluster + "-apiserver");
      }
    }
  }

  /** A higher {@code frontendIPsCount} adds addresses; those in use keep their names. */
  private static void outbound(JsonNode declared, String name, String address) {
    if (!(declared instanceof ObjectNode balancer)) {
      return;
    }
    Trees.setDefault(balancer, "type", "Public");
    common(balancer, name, "-outboundBackendPool");
    Trees.setDefault(
        balancer, "frontendIPsCount", Math.max(1, balancer.path("frontendIPs").size()));
    if (!balancer.has("frontendIPs")) {
      balancer.putArray("frontendIPs");
    }
    if (!(balancer.get("frontendIPs") instanceof ArrayNode frontends)) {
      return;
    }
    int count =
        Math.min(balancer.path("frontendIPsCount").asInt(), AzureBalancerRules.MOST_FRONTENDS);
    while (frontends.size() < count) {
      String number = count == 1 ? "" : "-" + (frontends.size() + 1);
      ObjectNode frontend = frontends.addObject();
      frontend.put("name", Trees.text(balancer, "name") + "-frontEnd" + number);
      frontend.putObject("publicIP").put("name", address + number);
    }
  }

  private static void common(ObjectNode balancer, String name, String poolSuffix) {
    Trees.setDefault(balancer, "name", name);
    Trees.setDefault(balancer, "sku", "Standard");
    Trees.setDefault(balancer, "idleTimeoutInMinutes", IDLE_MINUTES);
    Trees.setDefault(balancer, "backendPool.name", Trees.text(balancer, "name") + poolSuffix);
  }

  private static void bastion(ObjectNode spec, String cluster) {
    if (!(spec.path("bastionSpec").path("azureBastion") instanceof ObjectNode bastion)) {
      return;
    }
    Trees.setDefault(bastion, "name", cluster + "-azure-bastion");
    Trees.setDefault(bastion, "sku", "Basic");
    Trees.setDefault(bastion, "enableTunneling", false);
    Trees.setDefault(bastion, "subnet.name", "AzureBastionSubnet");
    Trees.setDefault(bastion, "subnet.role", "bastion");
    Trees.setDefault(bastion, "publicIP.name", cluster + "-azure-bastion-pip");
  }
}
