package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Observed state of one instance of a scale set. */
public class AzureMachinePoolMachineStatus {
  @JsonPropertyDescription("Kubernetes version that it was started for.")
  public String version;

  @JsonPropertyDescription("Azure's provisioning state of the instance.")
  public String provisioningState;

  @JsonPropertyDescription("Its host name.")
  public String instanceName;

  @JsonPropertyDescription("It is up to date. A renewed join token does not change this.")
  public Boolean latestModelApplied;

  @JsonPropertyDescription("Azure has provisioned it. Its Machine tells whether the Node is ready.")
  public Boolean ready;
}
