package io.clusterapi.model.infrastructure.vsphere;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Map;

/** Resources of a node from the template, for scaling from zero. */
public class VSphereMachineTemplateStatus {
  @JsonPropertyDescription("Resources of a node from this template, for scaling from zero.")
  public Map<String, Quantity> capacity;
}
