package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The instance types and purchase options of an Auto Scaling group. */
public class MixedInstancesPolicy {
  @JsonPropertyDescription("The shares of on-demand and spot instances.")
  public InstancesDistribution instancesDistribution;

  @JsonPropertyDescription(
      "Instance types that override the launch template's type, in order of preference.")
  @Size(max = 40)
  public List<Overrides> overrides;

  public static class InstancesDistribution {
    @JsonPropertyDescription("How AWS chooses an on-demand instance's type. Default prioritized.")
    @OneOf({"prioritized", "lowest-price"})
    public String onDemandAllocationStrategy;

    @JsonPropertyDescription("How AWS chooses a spot instance's type. Default lowest-price.")
    @OneOf({
      "lowest-price",
      "capacity-optimized",
      "capacity-optimized-prioritized",
      "price-capacity-optimized"
    })
    public String spotAllocationStrategy;

    @JsonPropertyDescription("The number of instances that always run on demand. Default 0.")
    @Min(0)
    public Integer onDemandBaseCapacity;

    @JsonPropertyDescription(
        "Percentage of on-demand instances above the base capacity. Default 100.")
    @Min(0)
    @Max(100)
    public Integer onDemandPercentageAboveBaseCapacity;
  }

  public static class Overrides {
    @JsonPropertyDescription("An instance type, such as m5.large, of the image's architecture.")
    @Required
    @Size(min = 2, max = 255)
    public String instanceType;
  }
}
