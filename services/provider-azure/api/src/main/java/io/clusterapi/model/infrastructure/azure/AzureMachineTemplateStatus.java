package io.clusterapi.model.infrastructure.azure;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;

/** Resources and system of a node from the template, for scaling from zero. */
public class AzureMachineTemplateStatus {
  @JsonPropertyDescription("Resources of a node from this template, for scaling from zero.")
  public Map<String, Quantity> capacity;

  @JsonPropertyDescription(
      "Operating system and architecture of a node from this template, for scaling from zero.")
  public NodeInfo nodeInfo;

  /** System of a node. */
  public static class NodeInfo {
    @JsonPropertyDescription("CPU architecture.")
    @OneOf({"amd64", "arm64"})
    public String architecture;

    @JsonPropertyDescription("Operating system.")
    @OneOf({"linux", "windows"})
    public String operatingSystem;
  }
}
