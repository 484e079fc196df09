package io.clusterapi.model.core;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.MinProperties;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Desired state of one host of a workload cluster. */
public class MachineSpec {
  @JsonPropertyDescription("Name of the Cluster that this object belongs to. Immutable.")
  @Required
  @Size(min = 1, max = 63)
  public String clusterName;

  @JsonPropertyDescription("Source of the bootstrap data, with which the instance becomes a Node.")
  @Required
  public Bootstrap bootstrap;

  @JsonPropertyDescription("The object that provides the instance.")
  @Required
  public ContractVersionedObjectReference infrastructureRef;

  @JsonPropertyDescription("Kubernetes version, such as v1.33.1.")
  @Size(min = 1, max = 256)
  public String version;

  @JsonPropertyDescription(
      "Identifier of the instance at its provider; connects the Machine with its Node.")
  @Size(min = 1, max = 512)
  public String providerID;

  @JsonPropertyDescription("Failure domain for the instance.")
  @Size(min = 1, max = 256)
  public String failureDomain;

  @JsonPropertyDescription(
      "How many seconds a Machine must be Ready before it is Available. Default 0.")
  @Min(0)
  public Integer minReadySeconds;

  @JsonPropertyDescription("Further conditions that must be met before the Machine is Ready.")
  @Size(min = 1, max = 32)
  @ListMap("conditionType")
  public List<MachineReadinessGate> readinessGates;

  @JsonPropertyDescription("How the Machine is deleted.")
  public Deletion deletion;

  @JsonPropertyDescription("Taints of the Node.")
  @Size(min = 1, max = 64)
  @ListMap({"key", "effect"})
  public List<MachineTaint> taints;

  public static class Bootstrap {
    @JsonPropertyDescription("The object that generates the bootstrap data.")
    public ContractVersionedObjectReference configRef;

    @JsonPropertyDescription(
        "Name of the Secret that contains the bootstrap data, under the key value.")
    @Size(max = 253)
    public String dataSecretName;
  }

  @MinProperties(1)
  public static class Deletion {
    @JsonPropertyDescription(
        "Maximum time for draining the Node, in seconds; without a value or with 0 there is no"
            + " limit.")
    @Min(0)
    public Integer nodeDrainTimeoutSeconds;

    @JsonPropertyDescription(
        "Maximum time to wait until volumes are detached from the Node, in seconds; without a"
            + " value or with 0 there is no limit.")
    @Min(0)
    public Integer nodeVolumeDetachTimeoutSeconds;

    @JsonPropertyDescription(
        "Maximum time for deleting the Node, in seconds from the first attempt; with 0 there is no"
            + " limit. Default 10.")
    @Min(0)
    public Integer nodeDeletionTimeoutSeconds;
  }
}
