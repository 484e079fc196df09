package io.clusterapi.model.bootstrap;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.core.TemplateMetadata;
import io.clusterapi.model.schema.MinProperties;
import io.fabric8.generator.annotation.Required;

/** Template of KubeadmConfigs. */
public class KubeadmConfigTemplateSpec {
  @JsonPropertyDescription("The KubeadmConfigs created from this template.")
  @Required
  public Template template;

  @MinProperties(1)
  public static class Template {
    @JsonPropertyDescription("Labels and annotations of the objects created from this template.")
    public TemplateMetadata metadata;

    @JsonPropertyDescription("Spec of the KubeadmConfigs.")
    public KubeadmConfigSpec spec;
  }
}
