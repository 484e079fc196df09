package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Observed state of one instance of a scale set. */
public class AzureMachinePoolMachineStatus {
  @JsonPropertyDescription("Kubernetes version that the instance was created with.")
  public String version;

  @JsonPropertyDescription("Azure's provisioning state of the instance.")
  public String provisioningState;

  @JsonPropertyDescription("Hostname of the instance.")
  public String instanceName;

  @JsonPropertyDescription(
      "Whether the instance is up to date. Renewing the join token does not affect this.")
  public Boolean latestModelApplied;

  @JsonPropertyDescription(
      "Azure has provisioned the instance. Its Machine shows whether the Node is ready.")
  public Boolean ready;
}
