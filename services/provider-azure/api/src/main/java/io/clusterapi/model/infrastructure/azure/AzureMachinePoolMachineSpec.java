package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** Names one instance of a scale set. */
public class AzureMachinePoolMachineSpec {
  @JsonPropertyDescription("The providerID of the instance's Machine and Node.")
  @Required
  public String providerID;

  @JsonPropertyDescription("ID of the instance in the scale set.")
  public String instanceID;
}
