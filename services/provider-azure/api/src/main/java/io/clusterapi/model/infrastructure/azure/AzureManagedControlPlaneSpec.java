package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import java.util.List;
import java.util.Map;

/** Desired state of an AKS cluster, its resource group and its network. */
public class AzureManagedControlPlaneSpec {
  @JsonPropertyDescription("Kubernetes version, such as v1.33.1. Downgrades are not allowed.")
  @Required
  public String version;

  @JsonPropertyDescription("The AzureClusterIdentity used to authenticate to Azure.")
  @Required
  public ObjectReference identityRef;

  @JsonPropertyDescription("Azure subscription. Immutable.")
  public String subscriptionID;

  @JsonPropertyDescription("Azure cloud; AzurePublicCloud when absent. Immutable.")
  @OneOf({"AzurePublicCloud", "AzureChinaCloud", "AzureUSGovernmentCloud"})
  public String azureEnvironment;

  @JsonPropertyDescription("Azure region, such as westeurope. Immutable.")
  @Required
  public String location;

  @JsonPropertyDescription(
      "Resource group of the cluster. Defaults to the value of the cluster name label. Immutable.")
  public String resourceGroupName;

  @JsonPropertyDescription(
      "Resource group that AKS creates for nodes. Default MC_GROUP_NAME_LOCATION. Immutable.")
  public String nodeResourceGroupName;

  @JsonPropertyDescription(
      "Virtual network of the nodes. The provider creates it if it does not exist.")
  public VirtualNetwork virtualNetwork;

  @JsonPropertyDescription("Address of the API server. Set by the provider.")
  public AzureClusterSpec.ControlPlaneEndpoint controlPlaneEndpoint;

  @JsonPropertyDescription(
      "Prefix of the API server's hostname. Defaults to the object's name. Immutable.")
  @Pattern("^[a-zA-Z0-9][a-zA-Z0-9-]{0,52}[a-zA-Z0-9]$")
  public String dnsPrefix;

  @JsonPropertyDescription(
      "Additional tags for the cluster, and for a resource group or network that the provider"
          + " creates.")
  public Map<String, String> additionalTags;

  @JsonPropertyDescription(
      "SSH key of the user azureuser, in base64. Without it nobody can log in. Immutable.")
  public String sshPublicKey;

  @JsonPropertyDescription("CNI plugin of the cluster. Immutable.")
  @Default("azure")
  @OneOf({"azure", "kubenet", "none"})
  public String networkPlugin;

  @JsonPropertyDescription("With overlay, Pods do not use IP addresses from the subnet.")
  @OneOf({"overlay"})
  public String networkPluginMode;

  @JsonPropertyDescription("Engine that enforces NetworkPolicies. Immutable.")
  @OneOf({"azure", "calico", "cilium"})
  public String networkPolicy;

  @JsonPropertyDescription("Network data plane that forwards packets. Immutable.")
  @OneOf({"azure", "cilium"})
  public String networkDataplane;

  @JsonPropertyDescription("How outbound traffic from the nodes is routed. Immutable.")
  @OneOf({"loadBalancer", "managedNATGateway", "userAssignedNATGateway", "userDefinedRouting"})
  public String outboundType;

  @JsonPropertyDescription(
      "IP address of the DNS Service; when absent, the address in the Service CIDR that ends in"
          + " .10. Immutable.")
  public String dnsServiceIP;

  @JsonPropertyDescription("SKU of the load balancer. Immutable.")
  @Default("Standard")
  @OneOf({"Basic", "Standard"})
  public String loadBalancerSKU;

  @JsonPropertyDescription("Outbound addresses and ports of the load balancer.")
  public AksProfiles.LoadBalancer loadBalancerProfile;

  @JsonPropertyDescription("Limits the networks that reach the API server.")
  public AksProfiles.ApiServerAccess apiServerAccessProfile;

  @JsonPropertyDescription("Authentication with Microsoft Entra ID. Cannot be removed once set.")
  public AksProfiles.Entra aadProfile;

  @JsonPropertyDescription(
      "Disables local accounts, allowing only Entra ID authentication. Immutable once set.")
  public Boolean disableLocalAccounts;

  @JsonPropertyDescription("Add-ons that AKS runs. An entry can be disabled, but not removed.")
  public List<AksProfiles.Addon> addonProfiles;

  @JsonPropertyDescription("Price tier of the control plane.")
  public Sku sku;

  @JsonPropertyDescription("Cluster autoscaler settings for all pools that set scaling.")
  public AksProfiles.Autoscaler autoscalerProfile;

  @JsonPropertyDescription("Automatic upgrades by AKS.")
  public AksProfiles.AutoUpgrade autoUpgradeProfile;

  @JsonPropertyDescription("The identity with which the control plane calls Azure.")
  public Identity identity;

  @JsonPropertyDescription("Resource ID of the identity with which kubelets call Azure.")
  public String kubeletUserAssignedIdentity;

  @JsonPropertyDescription("HTTP proxy settings of the nodes. Immutable.")
  public AksProfiles.Proxy httpProxyConfig;

  @JsonPropertyDescription("OIDC issuer that publishes the public keys for ServiceAccount tokens.")
  public Issuer oidcIssuerProfile;

  @JsonPropertyDescription("Security features. A feature can be disabled, but not removed.")
  public AksProfiles.Security securityProfile;

  @JsonPropertyDescription("Must be empty: the control plane has no Machines.")
  public Map<String, String> machineTemplate;

  @JsonPropertyDescription("Only false is supported.")
  @Default("false")
  public Boolean enablePreviewFeatures;

  @JsonPropertyDescription("Not supported: declare such fields in an AzureASOManagedControlPlane.")
  public List<String> asoManagedClusterPatches;

  @JsonPropertyDescription("Not supported: membership in an Azure Kubernetes fleet.")
  public FleetMember fleetsMember;

  @JsonPropertyDescription("Not supported: AKS cluster extensions.")
  public List<Extension> extensions;

  public static class VirtualNetwork {
    @JsonPropertyDescription("Name of the network. Defaults to the object's name. Immutable.")
    public String name;

    @JsonPropertyDescription(
        "Resource group of the network. Defaults to the cluster's resource group. Immutable.")
    public String resourceGroup;

    @JsonPropertyDescription(
        "CIDR block of a new network. Default 10.0.0.0/8, with overlay 10.224.0.0/12. Immutable.")
    public String cidrBlock;

    @JsonPropertyDescription("Default subnet for pools that do not specify one.")
    public Subnet subnet;
  }

  public static class Subnet {
    @JsonPropertyDescription("Name of the subnet. Defaults to the object's name. Immutable.")
    public String name;

    @JsonPropertyDescription(
        "CIDR block of a new subnet. Default 10.240.0.0/16, with overlay 10.224.0.0/16. Immutable.")
    public String cidrBlock;

    @JsonPropertyDescription("Service endpoints of the subnet, if the provider creates it.")
    public List<NetworkSpec.ServiceEndpointSpec> serviceEndpoints;

    @JsonPropertyDescription("Not supported: private endpoints in the subnet.")
    public List<NetworkSpec.PrivateEndpointSpec> privateEndpoints;
  }

  public static class Sku {
    @JsonPropertyDescription("The pricing tier. Paid is the former name of Standard.")
    @Default("Free")
    @OneOf({"Free", "Paid", "Standard"})
    public String tier;
  }

  public static class Identity {
    @JsonPropertyDescription(
        "Whether AKS creates the identity (SystemAssigned) or you supply it (UserAssigned).")
    @Default("SystemAssigned")
    @OneOf({"SystemAssigned", "UserAssigned"})
    public String type;

    @JsonPropertyDescription("Resource ID of the identity; only with UserAssigned.")
    public String userAssignedIdentityResourceID;
  }

  public static class Issuer {
    @JsonPropertyDescription("Enables the OIDC issuer. It cannot be disabled afterward.")
    @Default("false")
    public Boolean enabled;
  }

  public static class FleetMember {
    @JsonPropertyDescription("Name of the member.")
    public String name;

    @JsonPropertyDescription("Update group of the member.")
    public String group;

    @JsonPropertyDescription("Name of the fleet.")
    public String managerName;

    @JsonPropertyDescription("Resource group of the fleet.")
    public String managerResourceGroup;
  }

  public static class Extension {
    @JsonPropertyDescription("Name of the extension.")
    public String name;

    @JsonPropertyDescription("Type of the extension.")
    public String extensionType;

    @JsonPropertyDescription("Version of the extension.")
    public String version;

    @JsonPropertyDescription("Release train of the extension.")
    public String releaseTrain;

    @JsonPropertyDescription("Whether Azure installs new minor versions.")
    public Boolean autoUpgradeMinorVersion;

    @JsonPropertyDescription("Type of the identity that AKS assigns to the extension.")
    public String aksAssignedIdentityType;

    @JsonPropertyDescription("Type of the extension's own identity.")
    public String identity;

    @JsonPropertyDescription("Settings of the extension.")
    public Map<String, String> configurationSettings;

    @JsonPropertyDescription("Marketplace plan of the extension.")
    public Map<String, String> plan;

    @JsonPropertyDescription("Namespace scope of the extension.")
    public Map<String, String> scope;
  }
}
