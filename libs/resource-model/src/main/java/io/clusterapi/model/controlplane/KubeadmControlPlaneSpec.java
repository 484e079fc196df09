package io.clusterapi.model.controlplane;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.clusterapi.model.bootstrap.KubeadmConfigSpec;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.clusterapi.model.core.MachineReadinessGate;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.core.MachineTaint;
import io.clusterapi.model.core.TemplateMetadata;
import io.clusterapi.model.schema.Format;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.MinProperties;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.IntOrString;
import java.util.List;

/** Desired state of a control plane. */
public class KubeadmControlPlaneSpec {
  @JsonPropertyDescription(
      "Desired number of Machines; must be odd unless etcd is external. Default 1.")
  public Integer replicas;

  @JsonPropertyDescription("Kubernetes version, such as v1.33.1.")
  @Required
  @Size(min = 1, max = 256)
  public String version;

  @JsonPropertyDescription("Template of the Machines.")
  @Required
  public MachineTemplate machineTemplate;

  @JsonPropertyDescription("Configuration from which the Machines' bootstrap data is generated.")
  public KubeadmConfigSpec kubeadmConfigSpec;

  @JsonPropertyDescription("When and how Machines are replaced.")
  public Rollout rollout;

  @JsonPropertyDescription("How unhealthy Machines are replaced.")
  public Remediation remediation;

  @JsonPropertyDescription("How Machines are named.")
  public MachineNaming machineNaming;

  public static class MachineTemplate {
    @JsonPropertyDescription("Labels and annotations of the objects created from this template.")
    public TemplateMetadata metadata;

    @JsonPropertyDescription("Spec of the Machines.")
    @Required
    public MachineTemplateSpec spec;
  }

  /** Template of Machines. */
  public static class MachineTemplateSpec {
    @JsonPropertyDescription("Template of the Machines' infrastructure.")
    @Required
    public ContractVersionedObjectReference infrastructureRef;

    @JsonPropertyDescription("Further conditions that must be met before the Machine is Ready.")
    @Size(min = 1, max = 32)
    @ListMap("conditionType")
    public List<MachineReadinessGate> readinessGates;

    @JsonPropertyDescription("How Machines are deleted.")
    public MachineSpec.Deletion deletion;

    @JsonPropertyDescription("Taints of the Node.")
    @Size(min = 1, max = 64)
    @ListMap({"key", "effect"})
    public List<MachineTaint> taints;
  }

  @MinProperties(1)
  public static class Rollout {
    @JsonPropertyDescription(
        "Replaces Machines ahead of certain events, such as certificate expiration.")
    public RolloutBefore before;

    @JsonPropertyDescription("Once this time has passed, Machines created before it are replaced.")
    @Format("date-time")
    public String after;

    @JsonPropertyDescription("How Machines are replaced.")
    public RolloutStrategy strategy;
  }

  @MinProperties(1)
  public static class RolloutBefore {
    @JsonPropertyDescription(
        "Machines are replaced this many days before their certificates expire; at least 7.")
    @Min(7)
    public Integer certificatesExpiryDays;
  }

  @MinProperties(1)
  public static class RolloutStrategy {
    @JsonPropertyDescription("Only RollingUpdate. Default RollingUpdate.")
    @Required
    @OneOf("RollingUpdate")
    public String type;

    @JsonPropertyDescription("Limits of a rolling update.")
    public RollingUpdate rollingUpdate;
  }

  @MinProperties(1)
  public static class RollingUpdate {
    @JsonPropertyDescription(
        "With 1, a Machine is added before another is removed. With 0, one is removed first, which"
            + " needs 3 replicas. Default 1.")
    public IntOrString maxSurge;
  }

  @MinProperties(1)
  public static class Remediation {
    @JsonPropertyDescription(
        "Maximum number of retries when a replacement Machine also fails; no limit when absent.")
    public Integer maxRetry;

    @JsonPropertyDescription("Seconds to wait before a retry. Default 0.")
    @Min(0)
    public Integer retryPeriodSeconds;

    @JsonPropertyDescription(
        "Seconds that a replacement Machine must stay healthy before the retry count is reset.")
    @Min(0)
    public Integer minHealthyPeriodSeconds;
  }

  @MinProperties(1)
  public static class MachineNaming {
    @JsonPropertyDescription(
        "Go template of the name, with the variables .cluster.name, .kubeadmControlPlane.name and"
            + " .random. The last one is required.")
    @Size(min = 1, max = 256)
    public String template;
  }
}
