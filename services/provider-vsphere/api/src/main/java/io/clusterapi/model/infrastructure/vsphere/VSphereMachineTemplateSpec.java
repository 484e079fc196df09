package io.clusterapi.model.infrastructure.vsphere;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.TemplateMetadata;
import io.clusterapi.model.schema.MinProperties;
import io.fabric8.generator.annotation.Required;

/** Template of VSphereMachines. */
public class VSphereMachineTemplateSpec {
  @JsonPropertyDescription("The objects created from this template.")
  @Required
  public Template template;

  public static class Template {
    @JsonPropertyDescription("Labels and annotations of the objects created from this template.")
    @MinProperties(0)
    public TemplateMetadata metadata;

    @JsonPropertyDescription("Spec of the VSphereMachines.")
    @Required
    public VSphereMachineSpec spec;
  }
}
