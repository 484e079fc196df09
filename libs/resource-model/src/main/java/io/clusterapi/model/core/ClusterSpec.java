package io.clusterapi.model.core;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.MinProperties;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Desired state of a workload cluster. */
@MinProperties(1)
public class ClusterSpec {
  @JsonPropertyDescription("True stops all controllers from changing the cluster and its objects.")
  public Boolean paused;

  @JsonPropertyDescription("Address ranges and domain inside the cluster.")
  public ClusterNetwork clusterNetwork;

  @JsonPropertyDescription(
      "Address of the API server; set by the infrastructure or control plane provider when empty.")
  public APIEndpoint controlPlaneEndpoint;

  @JsonPropertyDescription("The object that provides the control plane.")
  public ContractVersionedObjectReference controlPlaneRef;

  @JsonPropertyDescription("The object that provides the infrastructure.")
  public ContractVersionedObjectReference infrastructureRef;

  @JsonPropertyDescription("Further conditions that must be met before the cluster is Available.")
  @Size(min = 1, max = 32)
  @ListMap("conditionType")
  public List<AvailabilityGate> availabilityGates;

  @JsonPropertyDescription(
      "Creates the cluster from a ClusterClass, which then defines its infrastructure, control"
          + " plane and workers.")
  public ClusterTopology topology;

  @MinProperties(1)
  public static class ClusterNetwork {
    @JsonPropertyDescription("Port on which the API server listens. Default 6443.")
    @Min(1)
    @Max(65535)
    public Integer apiServerPort;

    @JsonPropertyDescription("Address ranges of Services.")
    public NetworkRanges services;

    @JsonPropertyDescription("Address ranges of Pods.")
    public NetworkRanges pods;

    @JsonPropertyDescription("DNS domain of Services.")
    @Size(min = 1, max = 253)
    public String serviceDomain;
  }

  public static class NetworkRanges {
    @JsonPropertyDescription("Address ranges in CIDR notation: one, or an IPv4 and an IPv6 range.")
    @Required
    @Size(min = 1, max = 100)
    public List<@Size(min = 1, max = 43) String> cidrBlocks;
  }

  public static class AvailabilityGate {
    @JsonPropertyDescription("Type of a condition of the object.")
    @Required
    @Size(min = 1, max = 316)
    @Pattern(
        "^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$")
    public String conditionType;

    @JsonPropertyDescription(
        "Required status of the condition: Positive for True (the default), Negative for False.")
    @OneOf({"Positive", "Negative"})
    public String polarity;
  }
}
