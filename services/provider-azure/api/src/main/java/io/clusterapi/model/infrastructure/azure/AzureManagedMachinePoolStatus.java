package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.V1Beta1Condition;
import java.util.List;

/** Observed state of an agent pool. */
public class AzureManagedMachinePoolStatus {
  @JsonPropertyDescription("The agent pool exists.")
  public Boolean ready;

  @JsonPropertyDescription("Number of nodes.")
  public Integer replicas;

  @JsonPropertyDescription(
      "Unused: only the upstream Azure provider sets this field. See the conditions.")
  public String errorReason;

  @JsonPropertyDescription(
      "Unused: only the upstream Azure provider sets this field. See the conditions.")
  public String errorMessage;

  @JsonPropertyDescription("Conditions of the object, one for each type.")
  public List<V1Beta1Condition> conditions;

  @JsonPropertyDescription("Unused: only the upstream Azure provider sets this list.")
  public List<LongRunningOperation> longRunningOperationStates;
}
