package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Required;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;

/** Desired state of the infrastructure of a cluster on Azure. */
public class AzureClusterSpec {
  @JsonPropertyDescription("Virtual network, subnets and load balancers.")
  public NetworkSpec networkSpec;

  @JsonPropertyDescription(
      "Resource group of the cluster's resources. Defaults to the cluster's name. Immutable.")
  public String resourceGroup;

  @JsonPropertyDescription("Azure subscription. Immutable.")
  public String subscriptionID;

  @JsonPropertyDescription("Azure region, such as westeurope. Immutable.")
  public String location;

  @JsonPropertyDescription("Edge zone of the region. Immutable.")
  public ExtendedLocation extendedLocation;

  @JsonPropertyDescription(
      "Address of the API server; set from the load balancer. Immutable once set.")
  public ControlPlaneEndpoint controlPlaneEndpoint;

  @JsonPropertyDescription("Additional tags for every Azure resource that the provider creates.")
  public Map<String, String> additionalTags;

  @JsonPropertyDescription("The AzureClusterIdentity used to authenticate to Azure.")
  public ObjectReference identityRef;

  @JsonPropertyDescription("Azure cloud. Default AzurePublicCloud. Immutable.")
  @OneOf({"AzurePublicCloud", "AzureChinaCloud", "AzureUSGovernmentCloud", "AzureStackCloud"})
  public String azureEnvironment;

  @JsonPropertyDescription("Azure Bastion for SSH access into the network.")
  public BastionSpec bastionSpec;

  @JsonPropertyDescription(
      "Values of azure.json, the configuration of the cloud provider inside the cluster.")
  public CloudProviderConfigOverrides cloudProviderConfigOverrides;

  @JsonPropertyDescription(
      "Zones for the control plane, by name; all zones of the region when absent.")
  public Map<String, FailureDomainSpec> failureDomains;

  @JsonPropertyDescription(
      "Whether to create the resources that a control plane needs. Default true.")
  public Boolean controlPlaneEnabled;

  @JsonPropertyDescription(
      "Address of Azure Resource Manager; only with azureEnvironment AzureStackCloud.")
  public String armEndpoint;

  /** Address of the API server. */
  public static class ControlPlaneEndpoint {
    @JsonPropertyDescription("Host name or address of the API server; empty until known.")
    public String host;

    @JsonPropertyDescription("Port of the API server; 0 until known.")
    public Integer port;
  }

  /** A location outside the region's zones. */
  public static class ExtendedLocation {
    @JsonPropertyDescription("Name of the edge zone.")
    @Required
    public String name;

    @JsonPropertyDescription("Type of the extended location.")
    @Required
    @OneOf({"EdgeZone"})
    public String type;
  }

  /** A failure domain. */
  public static class FailureDomainSpec {
    @JsonPropertyDescription("Whether control plane Machines may run in this zone.")
    public Boolean controlPlane;

    @JsonPropertyDescription("Additional attributes.")
    public Map<String, String> attributes;
  }

  /** Access to the machines. */
  public static class BastionSpec {
    @JsonPropertyDescription("An Azure Bastion.")
    public AzureBastion azureBastion;
  }

  /** An Azure Bastion. */
  public static class AzureBastion {
    @JsonPropertyDescription(
        "Name of the bastion. Defaults to the cluster's name plus -azure-bastion.")
    public String name;

    @JsonPropertyDescription(
        "Subnet of the bastion. Default AzureBastionSubnet, 10.255.255.224/27.")
    public NetworkSpec.SubnetSpec subnet;

    @JsonPropertyDescription("Public IP address of the bastion.")
    public NetworkSpec.PublicIPSpec publicIP;

    @JsonPropertyDescription("Tier of the bastion. Default Basic.")
    @OneOf({"Basic", "Standard"})
    public String sku;

    @JsonPropertyDescription("Whether native clients may use tunnels. Default false.")
    public Boolean enableTunneling;
  }

  /** Values of azure.json. */
  public static class CloudProviderConfigOverrides {
    @JsonPropertyDescription("Rate limits by resource.")
    public List<RateLimitSpec> rateLimits;

    @JsonPropertyDescription("Retries of failed API calls.")
    public BackOffConfig backOffs;
  }

  /** Rate limit of one resource. */
  public static class RateLimitSpec {
    @JsonPropertyDescription("Name of the rate limit.")
    @Required
    @OneOf({
      "defaultRateLimit",
      "routeRateLimit",
      "subnetsRateLimit",
      "interfaceRateLimit",
      "routeTableRateLimit",
      "loadBalancerRateLimit",
      "publicIPAddressRateLimit",
      "securityGroupRateLimit",
      "virtualMachineRateLimit",
      "storageAccountRateLimit",
      "diskRateLimit",
      "snapshotRateLimit",
      "virtualMachineScaleSetRateLimit",
      "virtualMachineSizesRateLimit",
      "availabilitySetRateLimit"
    })
    public String name;

    @JsonPropertyDescription("The limit.")
    public RateLimitConfig config;
  }

  /** A rate limit. */
  public static class RateLimitConfig {
    @JsonPropertyDescription("Whether the rate of calls is limited.")
    public Boolean cloudProviderRateLimit;

    @JsonPropertyDescription("Reads per second.")
    public Quantity cloudProviderRateLimitQPS;

    @JsonPropertyDescription("Maximum burst of reads.")
    public Integer cloudProviderRateLimitBucket;

    @JsonPropertyDescription("Writes per second.")
    public Quantity cloudProviderRateLimitQPSWrite;

    @JsonPropertyDescription("Maximum burst of writes.")
    public Integer cloudProviderRateLimitBucketWrite;
  }

  /** Repetition of failed calls. */
  public static class BackOffConfig {
    @JsonPropertyDescription("Whether failed API calls are retried.")
    public Boolean cloudProviderBackoff;

    @JsonPropertyDescription("Maximum number of retries.")
    public Integer cloudProviderBackoffRetries;

    @JsonPropertyDescription("Factor by which the retry delay grows.")
    public Quantity cloudProviderBackoffExponent;

    @JsonPropertyDescription("Initial retry delay, in seconds.")
    public Integer cloudProviderBackoffDuration;

    @JsonPropertyDescription("Jitter of the retry delay.")
    public Quantity cloudProviderBackoffJitter;
  }
}
