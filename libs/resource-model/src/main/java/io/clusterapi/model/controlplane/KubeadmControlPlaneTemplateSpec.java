package io.clusterapi.model.controlplane;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.core.MachineTaint;
import io.clusterapi.model.core.TemplateMetadata;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.MinProperties;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** Template of KubeadmControlPlanes: no replicas, no version, no infrastructure. */
public class KubeadmControlPlaneTemplateSpec {
  @JsonPropertyDescription("The KubeadmControlPlanes created from this template.")
  @Required
  public Template template;

  @MinProperties(1)
  public static class Template {
    @JsonPropertyDescription("Labels and annotations of the objects created from this template.")
    public TemplateMetadata metadata;

    @JsonPropertyDescription("Spec of the KubeadmControlPlanes.")
    public TemplateSpec spec;
  }

  @MinProperties(1)
  public static class TemplateSpec {
    @JsonPropertyDescription("Template of the Machines.")
    public MachineTemplate machineTemplate;

    @JsonPropertyDescription("Configuration from which the Machines' bootstrap data is generated.")
    public KubeadmConfigSpec kubeadmConfigSpec;

    @JsonPropertyDescription("When and how Machines are replaced.")
    public KubeadmControlPlaneSpec.Rollout rollout;

    @JsonPropertyDescription("How unhealthy Machines are replaced.")
    public KubeadmControlPlaneSpec.Remediation remediation;

    @JsonPropertyDescription("How Machines are named.")
    public KubeadmControlPlaneSpec.MachineNaming machineNaming;
  }

  @MinProperties(1)
  public static class MachineTemplate {
    @JsonPropertyDescription("Labels and annotations of the objects created from this template.")
    public TemplateMetadata metadata;

    @JsonPropertyDescription("Spec of the Machines.")
    public MachineTemplateSpec spec;
  }

  /** Template of Machines. */
  @MinProperties(1)
  public static class MachineTemplateSpec {
    @JsonPropertyDescription("How Machines are deleted.")
    public MachineSpec.Deletion deletion;

    @JsonPropertyDescription("Taints of the Node.")
    @Size(min = 1, max = 64)
    @ListMap({"key", "effect"})
    public List<MachineTaint> taints;
  }
}
