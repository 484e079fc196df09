package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.V1Beta1Condition;
import java.util.List;

/** Observed state of the AKS agent pool of a MachinePool. */
public class AzureASOManagedMachinePoolStatus {
  @JsonPropertyDescription("Number of nodes.")
  public Integer replicas;

  @JsonPropertyDescription("AKS has created the agent pool.")
  public Boolean ready;

  @JsonPropertyDescription("The state of each entry of spec.resources.")
  public List<ResourceStatus> resources;

  @JsonPropertyDescription("Conditions of the object, one for each type.")
  public List<V1Beta1Condition> conditions;
}
