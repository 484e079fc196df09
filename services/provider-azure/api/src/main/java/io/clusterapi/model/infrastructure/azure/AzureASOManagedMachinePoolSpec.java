package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Desired state of the AKS agent pool of a MachinePool. */
public class AzureASOManagedMachinePoolSpec {
  @JsonPropertyDescription("The providerIDs of the nodes. Set by the provider.")
  public List<String> providerIDList;

  @JsonPropertyDescription("One embedded ManagedClustersAgentPool.")
  @Size(max = 64)
  public List<JsonNode> resources;
}
