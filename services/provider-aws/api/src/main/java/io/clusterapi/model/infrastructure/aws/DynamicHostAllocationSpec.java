package io.clusterapi.model.infrastructure.aws;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.Map;

/** Allocation of a dedicated host. */
public class DynamicHostAllocationSpec {
  @JsonPropertyDescription("Tags by key.")
  public Map<String, String> tags;
}
