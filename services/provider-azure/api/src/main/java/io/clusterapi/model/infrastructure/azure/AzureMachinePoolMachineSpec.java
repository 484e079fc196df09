package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** Names one instance of a scale set. */
public class AzureMachinePoolMachineSpec {
  @JsonPropertyDescription("The providerID of its Machine and its Node.")
  @Required
  public String providerID;

  @JsonPropertyDescription("Its number in the scale set.")
  public String instanceID;
}
