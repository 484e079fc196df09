package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.MachinePoolSpec;
import io.clusterapi.model.schema.Format;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An Auto Scaling group and its launch template. */
public class AWSMachinePoolSpec {
  @JsonPropertyDescription("ARN of the Auto Scaling group; set by the provider.")
  public String providerID;

  @JsonPropertyDescription("The providerIDs of the instances; set by the provider.")
  public List<String> providerIDList;

  @JsonPropertyDescription("Minimum number of replicas.")
  @Default("1")
  @Min(0)
  @Max(MachinePoolSpec.MAX_REPLICAS)
  public Integer minSize;

  @JsonPropertyDescription(
      "Maximum number of replicas. Surge instances may exceed it during a rollout.")
  @Default("1")
  @Min(1)
  @Max(MachinePoolSpec.MAX_REPLICAS)
  public Integer maxSize;

  @JsonPropertyDescription(
      "Zones of the instances. Default: the MachinePool's failure domains, else all zones of the cluster.")
  @Size(max = 100)
  public List<String> availabilityZones;

  @JsonPropertyDescription("Type of the subnets to use in the availability zones. Default private.")
  @OneOf({"public", "private", "all"})
  public String availabilityZoneSubnetType;

  @JsonPropertyDescription(
      "Subnets of the instances, by ID or by filters. They take precedence over zones. A subnet must match the filters of all entries.")
  @Size(max = 100)
  public List<AWSResourceReference> subnets;

  @JsonPropertyDescription(
      "Tags of the Auto Scaling group, the launch template and new instances, in addition"
          + " to those of the AWSCluster.")
  public Map<String, String> additionalTags;

  @JsonPropertyDescription("Configuration of the instances. A change replaces them.")
  @Required
  public LaunchTemplate awsLaunchTemplate;

  @JsonPropertyDescription(
      "Time between two scaling activities of simple scaling policies, such as 5m. Default 300s.")
  @Format("duration")
  public String defaultCoolDown;

  @JsonPropertyDescription(
      "Time until a new instance counts in the group's metrics, such as 5m. Default 300s.")
  @Format("duration")
  public String defaultInstanceWarmup;

  @JsonPropertyDescription("Settings for the rolling replacement of instances.")
  public RefreshPreferences refreshPreferences;

  @JsonPropertyDescription("Capacity Rebalancing for spot instances. Only false is supported.")
  public Boolean capacityRebalance;

  @JsonPropertyDescription("Instance types and the share of spot instances, for new instances.")
  public MixedInstancesPolicy mixedInstancesPolicy;

  @JsonPropertyDescription("Lifecycle hooks that pause an instance when it launches or terminates.")
  @Size(max = 50)
  public List<AWSLifecycleHook> lifecycleHooks;

  @JsonPropertyDescription("How Ignition receives the bootstrap data. Default: as user data.")
  public AWSMachineSpec.Ignition ignition;

  /** The seconds of a duration such as 1m30s; empty if the text is none. */
  public static Optional<Integer> seconds(String duration) {
    return duration.matches("(?=.)([0-9]{1,4}h)?([0-9]{1,6}m)?([0-9]{1,8}s)?")
        ? Optional.of((int) Duration.parse("PT" + duration).toSeconds())
        : Optional.empty();
  }

  public static class LaunchTemplate {
    @JsonPropertyDescription(
        "Has no effect: the launch template is named after the Auto Scaling group.")
    public String name;

    @JsonPropertyDescription("Name of the IAM instance profile.")
    public String iamInstanceProfile;

    @JsonPropertyDescription("The AMI. Default: the newest image for the Kubernetes version.")
    public AWSMachineSpec.AMIReference ami;

    @JsonPropertyDescription("Pattern of the image's name, with {{.BaseOS}} and {{.K8sVersion}}.")
    public String imageLookupFormat;

    @JsonPropertyDescription("Account that owns the image.")
    public String imageLookupOrg;

    @JsonPropertyDescription("Operating system in the image's name.")
    public String imageLookupBaseOS;

    @JsonPropertyDescription("Type of the instances, such as m5.large.")
    @Required
    @Size(min = 2)
    public String instanceType;

    @JsonPropertyDescription("The root volume.")
    public Volume rootVolume;

    @JsonPropertyDescription("Additional volumes.")
    public List<Volume> nonRootVolumes;

    @JsonPropertyDescription(
        "Name of the SSH key; empty for none. Default: the key of the AWSCluster.")
    public String sshKeyName;

    @JsonPropertyDescription("Additional security groups, by ID.")
    public List<AWSResourceReference> additionalSecurityGroups;

    @JsonPropertyDescription("Requests spot instances.")
    public SpotMarketOptions spotMarketOptions;

    @JsonPropertyDescription("Options of the metadata service.")
    public InstanceMetadataOptions instanceMetadataOptions;

    @JsonPropertyDescription("Hostname type and private DNS records of the instances.")
    public PrivateDNSName privateDnsName;
  }

  public static class RefreshPreferences {
    @JsonPropertyDescription(
        "If true, outdated instances are not replaced until their Machines are deleted.")
    public Boolean disable;

    @JsonPropertyDescription("Rollout strategy. Only Rolling is supported.")
    @OneOf({"Rolling"})
    public String strategy;

    @JsonPropertyDescription("Has no effect: a rollout waits until the new Machine is Available.")
    public Long instanceWarmup;

    @JsonPropertyDescription(
        "Percentage of the replicas that must stay available during a rollout. Default 100.")
    @Min(0)
    @Max(100)
    public Integer minHealthyPercentage;

    @JsonPropertyDescription(
        "Maximum number of instances during a rollout, as a percentage of the replicas."
            + " Default: one more than the replicas.")
    @Min(100)
    @Max(200)
    public Integer maxHealthyPercentage;
  }
}
