package io.clusterapi.model.infrastructure.vsphere;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** A part of a vCenter that can fail separately. */
public class VSphereFailureDomainSpec {
  @JsonPropertyDescription("The region.")
  @Required
  public Domain region;

  @JsonPropertyDescription("The zone.")
  @Required
  public Domain zone;

  @JsonPropertyDescription("Location of the failure domain in the vCenter inventory.")
  @Required
  public Topology topology;

  /** A tag that marks a part of the inventory. */
  public static class Domain {
    @JsonPropertyDescription("Name of the tag.")
    @Required
    @Size(min = 1, max = 1024)
    public String name;

    @JsonPropertyDescription("Kind of inventory object that has the tag.")
    @Required
    @OneOf({"Datacenter", "ComputeCluster", "HostGroup"})
    public String type;

    @JsonPropertyDescription("Category of the tag.")
    @Required
    @Size(min = 1, max = 1024)
    public String tagCategory;
  }

  /** Place of the failure domain in the inventory. */
  public static class Topology {
    @JsonPropertyDescription("Datacenter.")
    @Required
    @Size(min = 1, max = 2048)
    public String datacenter;

    @JsonPropertyDescription("Compute cluster.")
    @Size(min = 1, max = 2048)
    public String computeCluster;

    @JsonPropertyDescription("ESXi hosts on which the machines must run.")
    public Hosts hosts;

    @JsonPropertyDescription("Networks of the machines in this failure domain.")
    @Size(max = 128)
    public List<@Size(min = 1, max = 2048) String> networks;

    @JsonPropertyDescription(
        "Networks of the machines in this failure domain, with their settings.")
    @Size(max = 128)
    @ListMap("networkName")
    public List<NetworkConfiguration> networkConfigurations;

    @JsonPropertyDescription("Datastore of the machines in this failure domain.")
    @Size(min = 1, max = 2048)
    public String datastore;
  }

  /** Hosts to which the machines are bound. */
  public static class Hosts {
    @JsonPropertyDescription("Group of virtual machines.")
    @Required
    @Size(min = 1, max = 2048)
    public String vmGroupName;

    @JsonPropertyDescription("Group of hosts.")
    @Required
    @Size(min = 1, max = 2048)
    public String hostGroupName;
  }

  /** Network of a machine in the failure domain. */
  public static class NetworkConfiguration {
    @JsonPropertyDescription("Name or inventory path of the network.")
    @Required
    @Size(min = 1, max = 2048)
    public String networkName;

    @JsonPropertyDescription(
        "Whether to use DHCP for IPv4. Cannot be combined with IPv4 addresses in ipAddrs.")
    public Boolean dhcp4;

    @JsonPropertyDescription(
        "Whether to use DHCP for IPv6. Cannot be combined with IPv6 addresses in ipAddrs.")
    public Boolean dhcp6;

    @JsonPropertyDescription("DNS servers.")
    @Size(max = 128)
    public List<@Size(min = 1, max = 64) String> nameservers;

    @JsonPropertyDescription("DNS search domains.")
    @Size(max = 128)
    public List<@Size(min = 1, max = 1024) String> searchDomains;

    @JsonPropertyDescription("Which settings the guest takes from DHCP for IPv4.")
    public VSphereNetworkSpec.DHCPOverrides dhcp4Overrides;

    @JsonPropertyDescription("Which settings the guest takes from DHCP for IPv6.")
    public VSphereNetworkSpec.DHCPOverrides dhcp6Overrides;

    @JsonPropertyDescription("IP pools from which addresses are allocated.")
    @Size(max = 128)
    public List<VSphereNetworkSpec.IPPoolReference> addressesFromPools;
  }
}
