package io.clusterapi.azure.planning;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** The resource types in use, each with its API version. */
public enum ArmType {
  GROUP("azure/resource-group", "Microsoft.Resources/resourceGroups", "2024-03-01"),
  NETWORK("azure/virtual-network", "Microsoft.Network/virtualNetworks", "2024-05-01"),
  SUBNET("azure/subnet", "Microsoft.Network/virtualNetworks/subnets", "2024-05-01"),
  SECURITY_GROUP("azure/security-group", "Microsoft.Network/networkSecurityGroups", "2024-05-01"),
  ROUTE_TABLE("azure/route-table", "Microsoft.Network/routeTables", "2024-05-01"),
  PUBLIC_ADDRESS("azure/public-address", "Microsoft.Network/publicIPAddresses", "2024-05-01"),
  NAT_GATEWAY("azure/nat-gateway", "Microsoft.Network/natGateways", "2024-05-01"),
  LOAD_BALANCER("azure/load-balancer", "Microsoft.Network/loadBalancers", "2024-05-01"),
  NAT_RULE("azure/nat-rule", "Microsoft.Network/loadBalancers/inboundNatRules", "2024-05-01"),
  BASTION("azure/bastion", "Microsoft.Network/bastionHosts", "2024-05-01"),
  PEERING(
      "azure/peering", "Microsoft.Network/virtualNetworks/virtualNetworkPeerings", "2024-05-01"),
  DNS_ZONE("azure/private-dns-zone", "Microsoft.Network/privateDnsZones", "2020-06-01"),
  DNS_LINK(
      "azure/private-dns-link",
      "Microsoft.Network/privateDnsZones/virtualNetworkLinks",
      "2020-06-01"),
  DNS_RECORD("azure/private-dns-record", "Microsoft.Network/privateDnsZones/A", "2020-06-01"),
  INTERFACE("azure/network-interface", "Microsoft.Network/networkInterfaces", "2024-05-01"),
  AVAILABILITY_SET("azure/availability-set", "Microsoft.Compute/availabilitySets", "2024-07-01"),
  SCALE_SET("azure/scale-set", "Microsoft.Compute/virtualMachineScaleSets", "2024-07-01"),
  ROLE_ASSIGNMENT("azure/role-assignment", "Microsoft.Authorization/roleAssignments", "2022-04-01"),
  DISK("azure/disk", "Microsoft.Compute/disks", "2024-03-02"),
  MACHINE("azure/virtual-machine", "Microsoft.Compute/virtualMachines", "2024-07-01"),
  MANAGED_CLUSTER(
      "azure/managed-cluster", "Microsoft.ContainerService/managedClusters", "2024-09-01"),
  AGENT_POOL(
      "azure/agent-pool", "Microsoft.ContainerService/managedClusters/agentPools", "2024-09-01"),
  MAINTENANCE(
      "azure/maintenance",
      "Microsoft.ContainerService/managedClusters/maintenanceConfigurations",
      "2024-09-01");

  /** The first stable API version that is known to define each of these values of osSKU. */
  private static final Map<String, String> OS_API_VERSIONS =
      Map.of(
          "Ubuntu2204",
          "2025-03-01",
          "AzureLinux3",
          "2025-07-01",
          "Ubuntu2404",
          "2025-10-01",
          "Windows2025",
          "2026-02-01");

  private final String part;
  private final String arm;
  private final String apiVersion;

  ArmType(String part, String arm, String apiVersion) {
    this.part = part;
    this.arm = arm;
    this.apiVersion = apiVersion;
  }

  /** Kind of the part. */
  public String part() {
    return part;
  }

  public String apiVersion() {
    return apiVersion;
  }

  /** The API version for a write, which is newer only if the usual one lacks a pool's osSKU. */
  public String apiVersionFor(JsonNode body) {
    JsonNode properties = body.path("properties");
    return Stream.concat(Stream.of(properties), properties.path("agentPoolProfiles").valueStream())
        .map(pool -> OS_API_VERSIONS.getOrDefault(pool.path("osSKU").asText(), apiVersion))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** Whether the resource has tags. Nested resources have none, except the links of a zone. */
  public boolean tagged() {
    return this == DNS_LINK
        || (this != ROLE_ASSIGNMENT && arm.indexOf('/') == arm.lastIndexOf('/'));
  }

  /** Identifier of a resource in a resource group; {@code parent/child} names a nested resource. */
  public String id(String subscription, String group, String name) {
    String base = "/subscriptions/" + subscription + "/resourceGroups/" + group;
    if (this == GROUP) {
      return base;
    }
    String[] types = arm.split("/");
    String[] names = name.split("/");
    StringBuilder id = new StringBuilder(base).append("/providers/").append(types[0]);
    for (int i = 0; i < names.length; i++) {
      id.append('/').append(types[i + 1]).append('/').append(names[i]);
    }
    return id.toString();
  }

  /** Path of the list of all such resources in a subscription. */
  public String listIn(String subscription) {
    return "/subscriptions/" + subscription + "/providers/" + arm;
  }

  /** Path of the list that contains the resource: that of its resource group or of its parent. */
  public static String listOf(String id) {
    return id.substring(0, id.lastIndexOf('/'));
  }

  /** A form of the identifier that does not depend on its spelling. */
  public static String key(String id) {
    return id.toLowerCase(Locale.ROOT);
  }
}
