package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Map;

/** The network of a cluster. */
public class NetworkSpec {
  @JsonPropertyDescription("The virtual network.")
  public VnetSpec vnet;

  @JsonPropertyDescription("Subnets: one for the control plane and at least one for nodes.")
  @ListMap("name")
  public List<SubnetSpec> subnets;

  @JsonPropertyDescription("Load balancer of the API server. Default public.")
  public LoadBalancerSpec apiServerLB;

  @JsonPropertyDescription(
      "Load balancer for outbound traffic of nodes without a NAT gateway. Created by default with"
          + " IPv6.")
  public LoadBalancerSpec nodeOutboundLB;

  @JsonPropertyDescription("Load balancer for outbound traffic of a private control plane.")
  public LoadBalancerSpec controlPlaneOutboundLB;

  @JsonPropertyDescription("Additional ports of the API server's load balancer.")
  @ListMap("name")
  public List<AdditionalLBPort> additionalAPIServerLBPorts;

  @JsonPropertyDescription(
      "Name of the private DNS zone of an internal API server. Defaults to the Cluster's name plus"
          + " .capz.io. Immutable.")
  public String privateDNSZoneName;

  @JsonPropertyDescription("Resource group of the private DNS zone. Immutable.")
  public String privateDNSZoneResourceGroup;

  @JsonPropertyDescription("Whether to create a private DNS zone.")
  @OneOf({"System", "None"})
  public String privateDNSZone;

  /** A further port of the load balancer. */
  public static class AdditionalLBPort {
    @JsonPropertyDescription("Name of the rule.")
    @Required
    public String name;

    @JsonPropertyDescription("Port of the load balancer and of the machines.")
    @Required
    public Integer port;
  }

  /** A virtual network. */
  public static class VnetSpec {
    @JsonPropertyDescription(
        "Resource group of an existing virtual network. Defaults to the cluster's resource group.")
    public String resourceGroup;

    @JsonPropertyDescription("Azure resource ID; set by the provider.")
    public String id;

    @JsonPropertyDescription(
        "Name of the network. Defaults to the cluster's name plus -vnet. Immutable.")
    public String name;

    @JsonPropertyDescription("Peerings with other networks.")
    public List<VnetPeeringSpec> peerings;

    @JsonPropertyDescription("Address ranges. Default 10.0.0.0/8. Immutable.")
    public List<String> cidrBlocks;

    @JsonPropertyDescription("Tags of the resource; set by the provider.")
    public Map<String, String> tags;
  }

  /** A peering with another network. */
  public static class VnetPeeringSpec {
    @JsonPropertyDescription("Resource group of the other network.")
    public String resourceGroup;

    @JsonPropertyDescription("Name of the other network.")
    @Required
    public String remoteVnetName;

    @JsonPropertyDescription("Settings of the peering from this network to the other.")
    public VnetPeeringProperties forwardPeeringProperties;

    @JsonPropertyDescription("Settings of the peering from the other network to this one.")
    public VnetPeeringProperties reversePeeringProperties;
  }

  /** One direction of a peering. */
  public static class VnetPeeringProperties {
    @JsonPropertyDescription("Whether forwarded traffic from the other network is allowed.")
    public Boolean allowForwardedTraffic;

    @JsonPropertyDescription("Whether the other network may use the gateways of this one.")
    public Boolean allowGatewayTransit;

    @JsonPropertyDescription("Whether the networks can reach each other.")
    public Boolean allowVirtualNetworkAccess;

    @JsonPropertyDescription("Whether this network uses the gateways of the other one.")
    public Boolean useRemoteGateways;
  }

  /** A subnet. */
  public static class SubnetSpec {
    @JsonPropertyDescription("Role of the machines that use the subnet.")
    @Required
    @OneOf({"node", "control-plane", "bastion", "cluster", "all"})
    public String role;

    @JsonPropertyDescription("Azure resource ID; set by the provider.")
    public String id;

    @JsonPropertyDescription("Name.")
    @Required
    public String name;

    @JsonPropertyDescription(
        "Address ranges. Default 10.0.0.0/16 for the control plane, 10.n.0.0/16 for nodes.")
    public List<String> cidrBlocks;

    @JsonPropertyDescription("Network security group of the subnet.")
    public SecurityGroup securityGroup;

    @JsonPropertyDescription("Route table of the subnet.")
    public RouteTable routeTable;

    @JsonPropertyDescription("NAT gateway for outbound traffic.")
    public NatGateway natGateway;

    @JsonPropertyDescription("Service endpoints: Azure services that the subnet reaches directly.")
    @ListMap("service")
    public List<ServiceEndpointSpec> serviceEndpoints;

    @JsonPropertyDescription("Private endpoints: Azure services with an address in the subnet.")
    @ListMap("name")
    public List<PrivateEndpointSpec> privateEndpoints;
  }

  /** A network security group. */
  public static class SecurityGroup {
    @JsonPropertyDescription("Azure resource ID; set by the provider.")
    public String id;

    @JsonPropertyDescription(
        "Name of the security group. Defaults to the cluster's name plus -controlplane-nsg or"
            + " -node-nsg.")
    public String name;

    @JsonPropertyDescription("Rules of the security group.")
    @ListMap("name")
    public List<SecurityRule> securityRules;

    @JsonPropertyDescription("Tags of the resource; set by the provider.")
    public Map<String, String> tags;
  }

  /** A rule of a network security group. */
  public static class SecurityRule {
    @JsonPropertyDescription("Name of the rule.")
    @Required
    public String name;

    @JsonPropertyDescription("Purpose of the rule.")
    @Required
    public String description;

    @JsonPropertyDescription("Protocol; * for all.")
    @Required
    @OneOf({"*", "Tcp", "Udp", "Icmp"})
    public String protocol;

    @JsonPropertyDescription("Inbound or Outbound.")
    @Required
    @OneOf({"Inbound", "Outbound"})
    public String direction;

    @JsonPropertyDescription(
        "Priority, 100 to 4096; lower numbers are applied first. Assigned from 2200 on when"
            + " absent.")
    public Integer priority;

    @JsonPropertyDescription("Source ports; * for all.")
    public String sourcePorts;

    @JsonPropertyDescription("Destination ports; * for all.")
    public String destinationPorts;

    @JsonPropertyDescription("Source, as an address range or a service tag.")
    public String source;

    @JsonPropertyDescription("Sources, as address ranges or service tags.")
    public List<String> sources;

    @JsonPropertyDescription("Destination, as an address range or a service tag.")
    public String destination;

    @JsonPropertyDescription("Allow or Deny. Default Allow.")
    @OneOf({"Allow", "Deny"})
    @Default("Allow")
    public String action;
  }

  /** A route table. */
  public static class RouteTable {
    @JsonPropertyDescription("Azure resource ID; set by the provider.")
    public String id;

    @JsonPropertyDescription(
        "Name of the route table. Defaults to the cluster's name plus -node-routetable.")
    public String name;
  }

  /** A NAT gateway. */
  public static class NatGateway {
    @JsonPropertyDescription("Azure resource ID; set by the provider.")
    public String id;

    @JsonPropertyDescription("Public IP address of the NAT gateway.")
    public PublicIPSpec ip;

    @JsonPropertyDescription(
        "Name of the NAT gateway. Defaults to the cluster's name plus -node-natgw-n.")
    public String name;

    @JsonPropertyDescription("Zone of the address; Azure chooses one when absent.")
    public List<String> zones;
  }

  /** A public address. */
  public static class PublicIPSpec {
    @JsonPropertyDescription("Name.")
    @Required
    public String name;

    @JsonPropertyDescription("Full DNS name.")
    public String dnsName;

    @JsonPropertyDescription("IP tags of the address.")
    public List<IPTag> ipTags;
  }

  /** A tag of an address. */
  public static class IPTag {
    @JsonPropertyDescription("Type of the tag.")
    @Required
    public String type;

    @JsonPropertyDescription("Value of the tag.")
    @Required
    public String tag;
  }

  /** An Azure service that the subnet reaches directly. */
  public static class ServiceEndpointSpec {
    @JsonPropertyDescription("Name of the service, such as Microsoft.Storage.")
    @Required
    public String service;

    @JsonPropertyDescription("Regions of the service.")
    @Required
    public List<String> locations;
  }

  /** An Azure service with an address in the subnet. */
  public static class PrivateEndpointSpec {
    @JsonPropertyDescription("Name of the endpoint.")
    @Required
    public String name;

    @JsonPropertyDescription("Region.")
    public String location;

    @JsonPropertyDescription("Connections to services.")
    public List<PrivateLinkServiceConnection> privateLinkServiceConnections;

    @JsonPropertyDescription("Name of its network interface.")
    public String customNetworkInterfaceName;

    @JsonPropertyDescription("Private IP addresses of the endpoint.")
    public List<String> privateIPAddresses;

    @JsonPropertyDescription("Application security groups of the endpoint.")
    public List<String> applicationSecurityGroups;

    @JsonPropertyDescription("Whether the owner of the service must approve the connection.")
    public Boolean manualApproval;
  }

  /** Connection of a private endpoint to a service. */
  public static class PrivateLinkServiceConnection {
    @JsonPropertyDescription("Name of the connection.")
    public String name;

    @JsonPropertyDescription("Azure resource ID of the service.")
    public String privateLinkServiceID;

    @JsonPropertyDescription("Group IDs of the service's subresources to connect to.")
    public List<String> groupIDs;

    @JsonPropertyDescription("Message for the person who approves the connection.")
    @Size(max = 140)
    public String requestMessage;
  }

  /** A load balancer. */
  public static class LoadBalancerSpec {
    @JsonPropertyDescription("Azure resource ID; set by the provider.")
    public String id;

    @JsonPropertyDescription("Name. Immutable.")
    public String name;

    @JsonPropertyDescription("Frontend IP addresses of the load balancer.")
    @ListMap("name")
    public List<FrontendIP> frontendIPs;

    @JsonPropertyDescription(
        "Number of frontend IP addresses of an outbound load balancer. Cannot be decreased.")
    public Integer frontendIPsCount;

    @JsonPropertyDescription("Pool of machines behind the load balancer.")
    public BackendPool backendPool;

    @JsonPropertyDescription("Tier; only Standard. Immutable.")
    public String sku;

    @JsonPropertyDescription("Public or Internal. Immutable.")
    public String type;

    @JsonPropertyDescription("Minutes until an idle connection is closed, 4 to 30. Immutable.")
    public Integer idleTimeoutInMinutes;

    @JsonPropertyDescription(
        "Zones of a private address, or of an outbound load balancer's addresses. Immutable.")
    public List<String> availabilityZones;
  }

  /** An address of a load balancer. */
  public static class FrontendIP {
    @JsonPropertyDescription("Name.")
    @Required
    public String name;

    @JsonPropertyDescription("The public address.")
    public PublicIPSpec publicIP;

    @JsonPropertyDescription("The address in the subnet.")
    public String privateIP;
  }

  /** The machines behind a load balancer. */
  public static class BackendPool {
    @JsonPropertyDescription(
        "Name of the backend pool. Defaults to the load balancer's name plus -backendPool or"
            + " -outboundBackendPool.")
    public String name;
  }
}
