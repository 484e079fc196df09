package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.MachineAddress;
import io.clusterapi.model.core.V1Beta1Condition;
import java.util.List;

/** Observed state of a virtual machine. */
public class AzureMachineStatus {
  @JsonPropertyDescription("The virtual machine is running.")
  public Boolean ready;

  @JsonPropertyDescription("Addresses of the machine.")
  public List<MachineAddress> addresses;

  @JsonPropertyDescription("Azure's provisioning state of the machine.")
  public String vmState;

  @JsonPropertyDescription("Code of a failure that needs manual repair.")
  public String failureReason;

  @JsonPropertyDescription("Message of a failure that needs manual repair.")
  public String failureMessage;

  @JsonPropertyDescription("Conditions of the object, one for each type.")
  public List<V1Beta1Condition> conditions;

  @JsonPropertyDescription("Azure operations in progress.")
  public List<LongRunningOperation> longRunningOperationStates;
}
