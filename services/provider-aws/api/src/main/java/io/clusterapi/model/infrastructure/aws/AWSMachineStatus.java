package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.MachineAddress;
import io.clusterapi.model.core.V1Beta1Condition;
import java.util.List;

/** Observed state of an instance. */
public class AWSMachineStatus {
  @JsonPropertyDescription("The instance is running.")
  public Boolean ready;

  @JsonPropertyDescription("Whether AWS may interrupt the instance at any time.")
  public Boolean interruptible;

  @JsonPropertyDescription("Addresses of the instance.")
  public List<MachineAddress> addresses;

  @JsonPropertyDescription("State of the instance.")
  public String instanceState;

  @JsonPropertyDescription("Code of a failure that needs manual repair.")
  public String failureReason;

  @JsonPropertyDescription("Message of a failure that needs manual repair.")
  public String failureMessage;

  @JsonPropertyDescription("Conditions of the object, one for each type.")
  public List<V1Beta1Condition> conditions;

  @JsonPropertyDescription("The dedicated host on which the instance runs.")
  public DedicatedHostStatus dedicatedHost;

  public static class DedicatedHostStatus {
    @JsonPropertyDescription("ID of the dedicated host.")
    public String id;
  }
}
