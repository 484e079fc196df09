package io.clusterapi.model.core;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** Template of Machines. */
public class MachineTemplateSpec {
  @JsonPropertyDescription("Labels and annotations of the objects created from this template.")
  public TemplateMetadata metadata;

  @JsonPropertyDescription("Spec of the Machines.")
  @Required
  public MachineSpec spec;
}
