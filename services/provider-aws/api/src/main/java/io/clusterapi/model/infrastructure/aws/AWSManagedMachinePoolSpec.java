package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.MachinePoolSpec;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;
import java.util.Map;

/** An EKS node group. */
public class AWSManagedMachinePoolSpec {
  @JsonPropertyDescription(
      "Name in EKS. Default: the namespace and the name, joined by _. Immutable.")
  @Size(max = 63)
  public String eksNodegroupName;

  @JsonPropertyDescription(
      "Zones of the instances. Default: the MachinePool's failure domains, else all zones. Immutable.")
  @Size(max = 100)
  public List<String> availabilityZones;

  @JsonPropertyDescription(
      "Type of the subnets to use in the availability zones. Default private. Immutable.")
  @OneOf({"public", "private", "all"})
  public String availabilityZoneSubnetType;

  @JsonPropertyDescription("Subnets of the instances. They take precedence over zones. Immutable.")
  @Size(max = 100)
  public List<String> subnetIDs;

  @JsonPropertyDescription(
      "Tags of the node group and the launch template, in addition to those of the control plane.")
  public Map<String, String> additionalTags;

  @JsonPropertyDescription(
      "The existing IAM role of the nodes. Default: eks-nodegroup.cluster-api-provider-aws.sigs.k8s.io. Immutable.")
  public String roleName;

  @JsonPropertyDescription(
      "ARNs of additional IAM policies. If set, the provider creates the role. The"
          + " policies must be listed in the setting capi.aws.role-policies.")
  @Size(max = 20)
  public List<String> roleAdditionalPolicies;

  @JsonPropertyDescription(
      "Release of the image, such as 1.34.2-20260101. A change replaces the instances.")
  @Size(min = 2)
  public String amiVersion;

  @JsonPropertyDescription(
      "Family of the image. Default: chosen by EKS for the Kubernetes version. Immutable.")
  @OneOf({
    "AL2_x86_64",
    "AL2_x86_64_GPU",
    "AL2_ARM_64",
    "CUSTOM",
    "BOTTLEROCKET_ARM_64",
    "BOTTLEROCKET_x86_64",
    "BOTTLEROCKET_ARM_64_FIPS",
    "BOTTLEROCKET_x86_64_FIPS",
    "BOTTLEROCKET_ARM_64_NVIDIA",
    "BOTTLEROCKET_x86_64_NVIDIA",
    "AL2023_x86_64_STANDARD",
    "AL2023_ARM_64_STANDARD",
    "AL2023_x86_64_NEURON",
    "AL2023_x86_64_NVIDIA",
    "AL2023_ARM_64_NVIDIA"
  })
  public String amiType;

  @JsonPropertyDescription("Labels of the Nodes.")
  public Map<String, String> labels;

  @JsonPropertyDescription("Taints of the Nodes.")
  @Size(max = 50)
  public List<Taint> taints;

  @JsonPropertyDescription(
      "Size of the root volume in GiB. Cannot be set with awsLaunchTemplate. Immutable.")
  @Min(1)
  public Integer diskSize;

  @JsonPropertyDescription(
      "Type of the instances. Cannot be set with awsLaunchTemplate. Default t3.medium. Immutable.")
  public String instanceType;

  @JsonPropertyDescription("Minimum and maximum number of replicas.")
  public Scaling scaling;

  @JsonPropertyDescription(
      "SSH access to the instances. Cannot be set with awsLaunchTemplate. Immutable.")
  public RemoteAccess remoteAccess;

  @JsonPropertyDescription("The providerIDs of the instances; set by the provider.")
  public List<String> providerIDList;

  @JsonPropertyDescription("Whether the instances are on-demand or spot instances. Immutable.")
  @Default("onDemand")
  @OneOf({"onDemand", "spot"})
  public String capacityType;

  @JsonPropertyDescription("How many Nodes EKS replaces at once. Default: one.")
  public UpdateConfig updateConfig;

  @JsonPropertyDescription(
      "Configuration of the instances. A change replaces them. It cannot be added or removed later.")
  public AWSMachinePoolSpec.LaunchTemplate awsLaunchTemplate;

  @JsonPropertyDescription("Automatic Node repair by EKS.")
  public NodeRepairConfig nodeRepairConfig;

  public static class Taint {
    @JsonPropertyDescription("Effect on Pods that do not tolerate the taint.")
    @Required
    @OneOf({"no-schedule", "no-execute", "prefer-no-schedule"})
    public String effect;

    @JsonPropertyDescription("Key of the taint.")
    @Required
    @Size(min = 1, max = 63)
    public String key;

    @JsonPropertyDescription("Value of the taint; may be empty.")
    @Required
    @Size(max = 63)
    public String value;
  }

  public static class Scaling {
    @JsonPropertyDescription("Minimum number of replicas. Default 0.")
    @Min(0)
    @Max(MachinePoolSpec.MAX_REPLICAS)
    public Integer minSize;

    @JsonPropertyDescription(
        "Maximum number of replicas. Default: follows the MachinePool's replica count.")
    @Min(1)
    @Max(MachinePoolSpec.MAX_REPLICAS)
    public Integer maxSize;
  }

  public static class RemoteAccess {
    @JsonPropertyDescription("Name of the SSH key. Default: the key of the control plane.")
    public String sshKeyName;

    @JsonPropertyDescription(
        "Security groups that may connect, besides the cluster's and the bastion's.")
    @Size(max = 50)
    public List<String> sourceSecurityGroups;

    @JsonPropertyDescription("Whether SSH is allowed from any address.")
    @JsonProperty("public")
    public Boolean isPublic;
  }

  public static class UpdateConfig {
    @JsonPropertyDescription(
        "Maximum number of unavailable Nodes. Cannot be set with maxUnavailablePercentage.")
    @Min(1)
    @Max(100)
    public Integer maxUnavailable;

    @JsonPropertyDescription("Maximum percentage of unavailable Nodes.")
    @Min(1)
    @Max(100)
    public Integer maxUnavailablePercentage;
  }

  public static class NodeRepairConfig {
    @JsonPropertyDescription("Whether EKS replaces unhealthy Nodes.")
    @Default("false")
    public Boolean enabled;
  }
}
