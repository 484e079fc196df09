package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.V1Beta1Condition;
import java.util.List;
import java.util.Map;

/** Observed state of the infrastructure of a cluster. */
public class AzureClusterStatus {
  @JsonPropertyDescription("Availability zones for Machines, by name.")
  public Map<String, AzureClusterSpec.FailureDomainSpec> failureDomains;

  @JsonPropertyDescription("The infrastructure is provisioned.")
  public Boolean ready;

  @JsonPropertyDescription("Conditions of the object, one for each type.")
  public List<V1Beta1Condition> conditions;

  @JsonPropertyDescription("Azure operations in progress.")
  public List<LongRunningOperation> longRunningOperationStates;
}
