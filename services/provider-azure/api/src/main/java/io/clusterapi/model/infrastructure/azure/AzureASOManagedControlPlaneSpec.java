package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Desired state of the control plane of an AKS cluster. */
public class AzureASOManagedControlPlaneSpec {
  @JsonPropertyDescription("Kubernetes version, such as v1.33.2. Downgrades are not allowed.")
  public String version;

  @JsonPropertyDescription("One embedded ManagedCluster, and its MaintenanceConfigurations.")
  @Size(max = 64)
  public List<JsonNode> resources;
}
