package io.clusterapi.model.core;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.schema.Format;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.MinProperties;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** A Cluster made from a ClusterClass: which one, and what is special about this Cluster. */
public class ClusterTopology {
  @JsonPropertyDescription("The ClusterClass.")
  @Required
  public ClassRef classRef;

  @JsonPropertyDescription("Kubernetes version of the cluster, such as v1.33.1.")
  @Required
  @Size(min = 1, max = 256)
  public String version;

  @JsonPropertyDescription("Control plane settings for this Cluster.")
  public ControlPlaneTopology controlPlane;

  @JsonPropertyDescription("The MachineDeployments and MachinePools of the cluster.")
  public WorkersTopology workers;

  @JsonPropertyDescription("Values for variables of the class.")
  @Size(min = 1, max = 1000)
  @ListMap("name")
  public List<VariableValue> variables;

  public static class ClassRef {
    @JsonPropertyDescription("Name of the ClusterClass.")
    @Required
    @Size(min = 1, max = 253)
    public String name;

    @JsonPropertyDescription("Namespace of the ClusterClass. Defaults to the Cluster's namespace.")
    @Size(min = 1, max = 63)
    public String namespace;
  }

  @MinProperties(1)
  public static class ControlPlaneTopology {
    @JsonPropertyDescription(
        "Labels and annotations of the control plane and its Machines, in addition to those of the"
            + " class.")
    public TemplateMetadata metadata;

    @JsonPropertyDescription("Desired number of Machines.")
    public Integer replicas;

    @JsonPropertyDescription("When Machines are replaced.")
    public RolloutAfter rollout;

    @JsonPropertyDescription("When Machines count as unhealthy. Overrides the ClusterClass.")
    public HealthCheckTopology healthCheck;

    @JsonPropertyDescription("How Machines are deleted. Overrides the ClusterClass.")
    public MachineSpec.Deletion deletion;

    @JsonPropertyDescription("Taints of the Nodes. Overrides the ClusterClass.")
    @Size(min = 1, max = 64)
    @ListMap({"key", "effect"})
    public List<MachineTaint> taints;

    @JsonPropertyDescription(
        "Additional conditions that must be met before a Machine is Ready. Overrides the"
            + " ClusterClass.")
    @Size(min = 1, max = 32)
    @ListMap("conditionType")
    public List<MachineReadinessGate> readinessGates;

    @JsonPropertyDescription("Variable overrides for the control plane.")
    public Overrides variables;
  }

  @MinProperties(1)
  public static class WorkersTopology {
    @JsonPropertyDescription("The MachineDeployments.")
    @Size(min = 1, max = 2000)
    @ListMap("name")
    public List<MachineDeploymentTopology> machineDeployments;

    @JsonPropertyDescription("The MachinePools.")
    @Size(min = 1, max = 2000)
    @ListMap("name")
    public List<MachinePoolTopology> machinePools;
  }

  public static class MachinePoolTopology {
    @JsonPropertyDescription(
        "Labels and annotations of the MachinePool and its Machines, in addition to those of the"
            + " class.")
    public TemplateMetadata metadata;

    @JsonPropertyDescription("Class of the MachinePool.")
    @JsonProperty("class")
    @Required
    @Size(min = 1, max = 256)
    public String className;

    @JsonPropertyDescription("Name of this MachinePool, unique within the topology.")
    @Required
    @Size(min = 1, max = 63)
    public String name;

    @JsonPropertyDescription(
        "Not supported, and rejected. Workers have the version in spec.topology.version.")
    @Size(min = 1, max = 256)
    public String version;

    @JsonPropertyDescription("Failure domains for the instances. Overrides the ClusterClass.")
    @Size(min = 1, max = 100)
    public List<@Size(min = 1, max = 256) String> failureDomains;

    @JsonPropertyDescription("How Machines are deleted. Overrides the ClusterClass.")
    public MachineSpec.Deletion deletion;

    @JsonPropertyDescription("Taints of the Nodes. Overrides the ClusterClass.")
    @Size(min = 1, max = 64)
    @ListMap({"key", "effect"})
    public List<MachineTaint> taints;

    @JsonPropertyDescription(
        "Seconds a Machine must be Ready before it is Available. Overrides the ClusterClass.")
    @Min(0)
    public Integer minReadySeconds;

    @JsonPropertyDescription(
        "Desired number of Machines. If absent, something else manages the number, such as an"
            + " autoscaler.")
    public Integer replicas;

    @JsonPropertyDescription("Variable overrides for this MachinePool.")
    public Overrides variables;
  }

  public static class MachineDeploymentTopology {
    @JsonPropertyDescription(
        "Labels and annotations of the MachineDeployment and its Machines, in addition to those of"
            + " the class.")
    public TemplateMetadata metadata;

    @JsonPropertyDescription("Class of the MachineDeployment.")
    @JsonProperty("class")
    @Required
    @Size(min = 1, max = 256)
    public String className;

    @JsonPropertyDescription("Name of this MachineDeployment, unique within the topology.")
    @Required
    @Size(min = 1, max = 63)
    public String name;

    @JsonPropertyDescription(
        "Not supported, and rejected. Workers have the version in spec.topology.version.")
    @Size(min = 1, max = 256)
    public String version;

    @JsonPropertyDescription("Failure domain of the Machines. Overrides the ClusterClass.")
    @Size(min = 1, max = 256)
    public String failureDomain;

    @JsonPropertyDescription(
        "Desired number of Machines. If absent, something else manages the number, such as an"
            + " autoscaler.")
    public Integer replicas;

    @JsonPropertyDescription("When Machines count as unhealthy. Overrides the ClusterClass.")
    public WorkerHealthCheckTopology healthCheck;

    @JsonPropertyDescription("How Machines are deleted. Overrides the ClusterClass.")
    public ClusterClassSpec.WorkerDeletion deletion;

    @JsonPropertyDescription("Taints of the Nodes. Overrides the ClusterClass.")
    @Size(min = 1, max = 64)
    @ListMap({"key", "effect"})
    public List<MachineTaint> taints;

    @JsonPropertyDescription(
        "Seconds a Machine must be Ready before it is Available. Overrides the ClusterClass.")
    @Min(0)
    public Integer minReadySeconds;

    @JsonPropertyDescription(
        "Additional conditions that must be met before a Machine is Ready. Overrides the"
            + " ClusterClass.")
    @Size(min = 1, max = 32)
    @ListMap("conditionType")
    public List<MachineReadinessGate> readinessGates;

    @JsonPropertyDescription("When and how Machines are replaced. Overrides the ClusterClass.")
    public MachineDeploymentSpec.Rollout rollout;

    @JsonPropertyDescription("Variable overrides for this MachineDeployment.")
    public Overrides variables;
  }

  @MinProperties(1)
  public static class RolloutAfter {
    @JsonPropertyDescription("Machines created before this time are replaced once it has passed.")
    @Format("date-time")
    public String after;
  }

  @MinProperties(1)
  public static class HealthCheckTopology {
    @JsonPropertyDescription(
        "False disables the health check; true requires one to be defined. Defaults to the"
            + " behavior of the ClusterClass.")
    public Boolean enabled;

    @JsonPropertyDescription("What makes a Machine unhealthy.")
    public MachineHealthCheckSpec.Checks checks;

    @JsonPropertyDescription("When unhealthy Machines are replaced, and by which controller.")
    public MachineHealthCheckSpec.Remediation remediation;
  }

  @MinProperties(1)
  public static class WorkerHealthCheckTopology {
    @JsonPropertyDescription(
        "False disables the health check; true requires one to be defined. Defaults to the"
            + " behavior of the ClusterClass.")
    public Boolean enabled;

    @JsonPropertyDescription("What makes a Machine unhealthy.")
    public MachineHealthCheckSpec.Checks checks;

    @JsonPropertyDescription("When unhealthy Machines are replaced, and by which controller.")
    public ClusterClassSpec.WorkerRemediation remediation;
  }

  @MinProperties(1)
  public static class Overrides {
    @JsonPropertyDescription("Values that override the Cluster's variables.")
    @Size(min = 1, max = 1000)
    @ListMap("name")
    public List<VariableValue> overrides;
  }

  public static class VariableValue {
    @JsonPropertyDescription("Name of the variable.")
    @Required
    @Size(min = 1, max = 256)
    public String name;

    @JsonPropertyDescription("Any value that the schema of the variable allows.")
    @Required
    public JsonNode value;
  }
}
