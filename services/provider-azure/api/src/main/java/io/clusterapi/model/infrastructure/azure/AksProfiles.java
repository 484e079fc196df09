package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.Format;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import java.util.List;
import java.util.Map;

/** The groups of settings in an AzureManagedControlPlane. */
public final class AksProfiles {
  private AksProfiles() {}

  public static class LoadBalancer {
    @JsonPropertyDescription("Number of outbound IP addresses that AKS creates.")
    @Min(1)
    @Max(100)
    public Integer managedOutboundIPs;

    @JsonPropertyDescription("Resource IDs of your own public IP addresses.")
    public List<String> outboundIPs;

    @JsonPropertyDescription("Resource IDs of your own public IP prefixes.")
    public List<String> outboundIPPrefixes;

    @JsonPropertyDescription("Outbound ports allocated to each node; 0 lets Azure choose.")
    @Min(0)
    @Max(64000)
    public Integer allocatedOutboundPorts;

    @JsonPropertyDescription("Minutes until an idle connection is closed.")
    @Min(4)
    @Max(120)
    public Integer idleTimeoutInMinutes;
  }

  public static class ApiServerAccess {
    @JsonPropertyDescription("IP ranges allowed to access a public API server; all when absent.")
    public List<String> authorizedIPRanges;

    @JsonPropertyDescription("Gives the API server only a private address. Immutable.")
    public Boolean enablePrivateCluster;

    @JsonPropertyDescription("Also creates a public FQDN for the private API server. Immutable.")
    public Boolean enablePrivateClusterPublicFQDN;

    @JsonPropertyDescription("System, None or the resource ID of your private DNS zone. Immutable.")
    public String privateDNSZone;
  }

  public static class Entra {
    @JsonPropertyDescription(
        "Enables AKS-managed Entra ID authentication, with Azure RBAC in the cluster.")
    @Required
    public Boolean managed;

    @JsonPropertyDescription("Groups whose members administer the cluster.")
    @Required
    public List<String> adminGroupObjectIDs;
  }

  public static class Addon {
    @JsonPropertyDescription("Name of the AKS add-on, such as azurepolicy.")
    @Required
    public String name;

    @JsonPropertyDescription("Whether the add-on runs.")
    @Required
    public Boolean enabled;

    @JsonPropertyDescription("Settings of the add-on.")
    public Map<String, String> config;
  }

  public static class AutoUpgrade {
    @JsonPropertyDescription("Channel for automatic upgrades by AKS. Set none to disable them.")
    @OneOf({"node-image", "none", "patch", "rapid", "stable"})
    public String upgradeChannel;
  }

  public static class Proxy {
    @JsonPropertyDescription("URL of the proxy for HTTP.")
    public String httpProxy;

    @JsonPropertyDescription("URL of the proxy for HTTPS.")
    public String httpsProxy;

    @JsonPropertyDescription("Hosts and IP ranges that nodes reach without the proxy.")
    public List<String> noProxy;

    @JsonPropertyDescription("CA certificate of the proxy, in base64.")
    public String trustedCa;
  }

  public static class Security {
    @JsonPropertyDescription(
        "Encrypts Secrets with your key. Requires an identity of type UserAssigned.")
    public KeyVault azureKeyVaultKms;

    @JsonPropertyDescription("Microsoft Defender.")
    public Defender defender;

    @JsonPropertyDescription("Removes unused images from nodes.")
    public ImageCleaner imageCleaner;

    @JsonPropertyDescription("Lets Pods authenticate to Azure. Requires oidcIssuerProfile.")
    public Toggle workloadIdentity;
  }

  public static class KeyVault {
    @JsonPropertyDescription("Whether Secrets are encrypted with the key.")
    @Required
    public Boolean enabled;

    @JsonPropertyDescription("URL of the key.")
    @Required
    public String keyID;

    @JsonPropertyDescription(
        "Whether AKS reaches the key vault over a public or a private network.")
    @Default("Public")
    @OneOf({"Public", "Private"})
    public String keyVaultNetworkAccess;

    @JsonPropertyDescription(
        "Resource ID of the key vault; only if keyVaultNetworkAccess is Private.")
    public String keyVaultResourceID;
  }

  public static class Defender {
    @JsonPropertyDescription(
        "Resource ID of the Log Analytics workspace that receives Defender's findings.")
    @Required
    public String logAnalyticsWorkspaceResourceID;

    @JsonPropertyDescription("Threat detection.")
    @Required
    public Toggle securityMonitoring;
  }

  public static class ImageCleaner {
    @JsonPropertyDescription("Whether the image cleaner is enabled.")
    @Required
    public Boolean enabled;

    @JsonPropertyDescription("Hours between runs of the image cleaner.")
    @Min(24)
    @Max(2160)
    public Integer intervalHours;
  }

  public static class Toggle {
    @JsonPropertyDescription("Whether the feature is enabled.")
    @Required
    public Boolean enabled;
  }

  public static class Autoscaler {
    @JsonPropertyDescription("Keeps similar pools at the same size.")
    @Default("false")
    @OneOf({"true", "false"})
    public String balanceSimilarNodeGroups;

    @JsonPropertyDescription("Strategy for choosing the pool to scale up.")
    @Default("random")
    @OneOf({"least-waste", "most-pods", "priority", "random"})
    public String expander;

    @JsonPropertyDescription("Maximum number of empty nodes that are deleted at the same time.")
    @Default("10")
    @Pattern("^[0-9]+$")
    public String maxEmptyBulkDelete;

    @JsonPropertyDescription("Maximum seconds to wait for Pods to terminate.")
    @Default("600")
    @Pattern("^[0-9]+$")
    public String maxGracefulTerminationSec;

    @JsonPropertyDescription("Maximum time to wait for a new node to join.")
    @Default("15m")
    @Pattern("^[0-9]+m$")
    public String maxNodeProvisionTime;

    @JsonPropertyDescription("Percentage of unready nodes above which autoscaling stops.")
    @Default("45")
    @Pattern("^(100|[0-9]{1,2})$")
    public String maxTotalUnreadyPercentage;

    @JsonPropertyDescription("Minimum age of a pending Pod before it triggers a scale-up.")
    @Default("0s")
    @Format("duration")
    public String newPodScaleUpDelay;

    @JsonPropertyDescription(
        "Number of unready nodes that is tolerated regardless of their percentage.")
    @Default("3")
    @Pattern("^[0-9]+$")
    public String okTotalUnreadyCount;

    @JsonPropertyDescription("Interval between scaling evaluations.")
    @Default("10s")
    @Pattern("^[0-9]+s$")
    public String scanInterval;

    @JsonPropertyDescription("How long scale-down pauses after a node is added.")
    @Default("10m")
    @Pattern("^[0-9]+m$")
    public String scaleDownDelayAfterAdd;

    @JsonPropertyDescription("How long scale-down pauses after a node is deleted.")
    @Default("10s")
    @Pattern("^[0-9]+s$")
    public String scaleDownDelayAfterDelete;

    @JsonPropertyDescription("How long scale-down pauses after a failed scale-down.")
    @Default("3m")
    @Pattern("^[0-9]+m$")
    public String scaleDownDelayAfterFailure;

    @JsonPropertyDescription("How long a node must be unneeded before it is removed.")
    @Default("10m")
    @Pattern("^[0-9]+m$")
    public String scaleDownUnneededTime;

    @JsonPropertyDescription("How long an unready node must be unneeded before it is removed.")
    @Default("20m")
    @Pattern("^[0-9]+m$")
    public String scaleDownUnreadyTime;

    @JsonPropertyDescription(
        "Ratio of requests to capacity, 0 to 1, below which a node can be removed.")
    @Default("0.5")
    public String scaleDownUtilizationThreshold;

    @JsonPropertyDescription("Keeps nodes whose Pods have local volumes.")
    @Default("false")
    @OneOf({"true", "false"})
    public String skipNodesWithLocalStorage;

    @JsonPropertyDescription("Keeps nodes with Pods of kube-system.")
    @Default("true")
    @OneOf({"true", "false"})
    public String skipNodesWithSystemPods;
  }
}
