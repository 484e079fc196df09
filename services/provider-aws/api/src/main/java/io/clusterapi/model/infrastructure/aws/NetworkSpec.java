package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;
import java.util.Map;

/** Network of a cluster on AWS. */
public class NetworkSpec {
  /** The range of a new VPC that declares none, as upstream. */
  public static final String DEFAULT_RANGE = "10.0.0.0/16";

  /** A subnet whose tag of this key is {@link #FOR_PODS} gets no machines. */
  public static final String ASSOCIATION = "sigs.k8s.io/cluster-api-provider-aws/association";

  public static final String FOR_PODS = "secondary";

  @JsonPropertyDescription("The VPC.")
  public VPCSpec vpc;

  @JsonPropertyDescription(
      "Subnets, existing or to be created. When absent, the provider creates subnets in each zone.")
  @ListMap("id")
  public List<SubnetSpec> subnets;

  @JsonPropertyDescription("Security group rules that the CNI plugin needs.")
  public CNISpec cni;

  @JsonPropertyDescription("Existing security groups to use, by role.")
  public Map<String, String> securityGroupOverrides;

  @JsonPropertyDescription("Additional ingress rules for the control plane's security group.")
  public List<IngressRule> additionalControlPlaneIngressRules;

  @JsonPropertyDescription("Additional ingress rules for the nodes' security group.")
  public List<IngressRule> additionalNodeIngressRules;

  @JsonPropertyDescription("CIDR blocks that may access NodePorts.")
  public List<String> nodePortIngressRuleCidrBlocks;

  public static class VPCSpec {
    @JsonPropertyDescription(
        "ID of an existing VPC; when absent the provider creates one. Immutable once set.")
    public String id;

    @JsonPropertyDescription("IPv4 range in CIDR notation.")
    public String cidrBlock;

    @JsonPropertyDescription("Secondary CIDR blocks of the VPC.")
    public List<VpcCidrBlock> secondaryCidrBlocks;

    @JsonPropertyDescription(
        "IPAM pool that provides the CIDR block. Cannot be set with cidrBlock.")
    public IPAMPool ipamPool;

    @JsonPropertyDescription("IPv6 settings. If set, the network is dual stack.")
    public IPv6 ipv6;

    @JsonPropertyDescription("ID of the internet gateway.")
    public String internetGatewayId;

    @JsonPropertyDescription("ID of the carrier gateway, for Wavelength zones.")
    @ValidationRule(
        value = "self.startsWith('cagw-')",
        message = "Carrier Gateway ID must start with 'cagw-'")
    public String carrierGatewayId;

    @JsonPropertyDescription("Tags by key.")
    public Map<String, String> tags;

    @JsonPropertyDescription("Maximum number of zones.")
    @Default("3")
    @Min(1)
    public Integer availabilityZoneUsageLimit;

    @JsonPropertyDescription(
        "How zones are chosen if the region has more than availabilityZoneUsageLimit.")
    @Default("Ordered")
    @OneOf({"Ordered", "Random"})
    public String availabilityZoneSelection;

    @JsonPropertyDescription(
        "Whether the provider removes all rules of the default security group.")
    public Boolean emptyRoutesDefaultVPCSecurityGroup;

    @JsonPropertyDescription("Type of host names in the subnets.")
    @OneOf({"ip-name", "resource-name"})
    public String privateDnsHostnameTypeOnLaunch;

    @JsonPropertyDescription("Pool that provides public addresses.")
    public ElasticIPPool elasticIpPool;

    @JsonPropertyDescription("Whether private or public subnets get the larger CIDR blocks.")
    @Default("PreferPrivate")
    @OneOf({"PreferPrivate", "PreferPublic"})
    public String subnetSchema;
  }

  public static class SubnetSpec {
    @JsonPropertyDescription("ID of an existing subnet, or a name for a new one.")
    @Required
    public String id;

    @JsonPropertyDescription("ID of the subnet in AWS.")
    public String resourceID;

    @JsonPropertyDescription("IPv4 range in CIDR notation.")
    public String cidrBlock;

    @JsonPropertyDescription("IPv6 range in CIDR notation.")
    public String ipv6CidrBlock;

    @JsonPropertyDescription("Availability zone.")
    public String availabilityZone;

    @JsonPropertyDescription("Whether the subnet has a route to the internet gateway.")
    public Boolean isPublic;

    @JsonPropertyDescription("Whether the subnet has IPv6 addresses.")
    public Boolean isIpv6;

    @JsonPropertyDescription("ID of the subnet's route table.")
    public String routeTableId;

    @JsonPropertyDescription("ID of the subnet's NAT gateway.")
    public String natGatewayId;

    @JsonPropertyDescription("Tags by key.")
    public Map<String, String> tags;

    @JsonPropertyDescription("Type of the subnet's zone.")
    @OneOf({"availability-zone", "local-zone", "wavelength-zone"})
    public String zoneType;

    @JsonPropertyDescription("Parent of the subnet's zone.")
    public String parentZoneName;
  }

  public static class IPv6 {
    @JsonPropertyDescription("IPv6 range in CIDR notation.")
    public String cidrBlock;

    @JsonPropertyDescription("ID of your own IPv6 address pool (BYOIP).")
    public String poolId;

    @JsonPropertyDescription("ID of the egress-only internet gateway.")
    public String egressOnlyInternetGatewayId;

    @JsonPropertyDescription("IPAM pool that provides the CIDR block.")
    public IPAMPool ipamPool;
  }

  public static class IPAMPool {
    @JsonPropertyDescription("ID of the pool.")
    public String id;

    @JsonPropertyDescription("Name of the pool.")
    public String name;

    @JsonPropertyDescription("Prefix length of the range.")
    public Long netmaskLength;
  }

  public static class VpcCidrBlock {
    @JsonPropertyDescription("IPv4 range in CIDR notation.")
    @Required
    @Size(min = 1)
    public String ipv4CidrBlock;
  }

  public static class CNISpec {
    @JsonPropertyDescription(
        "Ingress rules for traffic between nodes. Default: the rules for Calico.")
    public List<CNIIngressRule> cniIngressRules;
  }

  public static class CNIIngressRule {
    @JsonPropertyDescription("Purpose of the rule.")
    @Required
    public String description;

    @JsonPropertyDescription("Protocol.")
    @Required
    public String protocol;

    @JsonPropertyDescription("First port of the range.")
    @Required
    public Long fromPort;

    @JsonPropertyDescription("Last port of the range.")
    @Required
    public Long toPort;
  }
}
