package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.V1Beta1Condition;
import java.util.List;

/** Observed state of a scale set. */
public class AzureMachinePoolStatus {
  @JsonPropertyDescription("The scale set exists.")
  public Boolean ready;

  @JsonPropertyDescription("Number of running instances.")
  public Integer replicas;

  @JsonPropertyDescription("The instances of the scale set.")
  public List<InstanceStatus> instances;

  @JsonPropertyDescription("Kubernetes version of new instances.")
  public String version;

  @JsonPropertyDescription("Azure's provisioning state of the scale set.")
  public String provisioningState;

  @JsonPropertyDescription("Conditions of the object, one for each type.")
  public List<V1Beta1Condition> conditions;

  public static class InstanceStatus {
    @JsonPropertyDescription("Kubernetes version that the instance was created with.")
    public String version;

    @JsonPropertyDescription("Azure's provisioning state of the instance.")
    public String provisioningState;

    @JsonPropertyDescription("The providerID of the instance's Node.")
    public String providerID;

    @JsonPropertyDescription("ID of the instance in the scale set.")
    public String instanceID;

    @JsonPropertyDescription("Hostname of the instance.")
    public String instanceName;

    @JsonPropertyDescription(
        "Whether the instance is up to date. Renewing the join token does not affect this.")
    public Boolean latestModelApplied;
  }
}
