package io.clusterapi.model.core;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.core.MachineHealthCheckSpec.TemplateRef;
import io.clusterapi.model.schema.Format;
import io.clusterapi.model.schema.ListMap;
import io.clusterapi.model.schema.MinProperties;
import io.clusterapi.model.schema.OneOf;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.IntOrString;
import java.util.List;
import java.util.Map;

/** The templates Clusters are made from, and what each of them may change. */
public class ClusterClassSpec {
  @JsonPropertyDescription("Additional conditions that must be met before a Cluster is Available.")
  @Size(min = 1, max = 32)
  @ListMap("conditionType")
  public List<ClusterSpec.AvailabilityGate> availabilityGates;

  @JsonPropertyDescription("Template and naming of the infrastructure cluster.")
  @Required
  public InfrastructureClass infrastructure;

  @JsonPropertyDescription("Templates and settings of the control plane.")
  @Required
  public ControlPlaneClass controlPlane;

  @JsonPropertyDescription("Worker classes that a Cluster can use.")
  public WorkersClass workers;

  @JsonPropertyDescription("Variables that a Cluster can set in spec.topology.variables.")
  @Size(min = 1, max = 1000)
  public List<Variable> variables;

  @JsonPropertyDescription(
      "Patches that customize the templates for each Cluster, applied in order.")
  @Size(min = 1, max = 1000)
  public List<Patch> patches;

  @JsonPropertyDescription(
      "Kubernetes versions that a Cluster may use, oldest first. An upgrade across several minor"
          + " versions uses them as intermediate steps.")
  @Size(min = 1, max = 100)
  public List<@Size(min = 1, max = 256) String> kubernetesVersions;

  @JsonPropertyDescription("How the versions of an upgrade are chosen.")
  public Upgrade upgrade;

  @MinProperties(1)
  public static class Upgrade {
    @JsonPropertyDescription("The runtime extension that generates the upgrade plan.")
    public ExternalUpgrade external;
  }

  @MinProperties(1)
  public static class ExternalUpgrade {
    @JsonPropertyDescription("The handler of GenerateUpgradePlan, as HANDLER.EXTENSIONCONFIG.")
    @Size(min = 1, max = 512)
    public String generateUpgradePlanExtension;
  }

  public static class InfrastructureClass {
    @JsonPropertyDescription("Reference to the infrastructure template; alternative to template.")
    public TemplateRef templateRef;

    @JsonPropertyDescription(
        "An empty infrastructure template that patches fill; alternative to templateRef.")
    public InlineTemplate template;

    @JsonPropertyDescription("How the infrastructure object is named.")
    public Naming naming;

    public TemplateRef source() {
      return InlineTemplate.orReference(template, templateRef);
    }
  }

  public static class ControlPlaneClass {
    @JsonPropertyDescription("Labels and annotations of the control plane and its Machines.")
    public TemplateMetadata metadata;

    @JsonPropertyDescription("Reference to the control plane template; alternative to template.")
    public TemplateRef templateRef;

    @JsonPropertyDescription(
        "An empty control plane template that patches fill; alternative to templateRef.")
    public InlineTemplate template;

    @JsonPropertyDescription("Infrastructure machine template of the control plane.")
    public TemplateHolder machineInfrastructure;

    @JsonPropertyDescription("When Machines of the control plane count as unhealthy.")
    public HealthCheck healthCheck;

    @JsonPropertyDescription("How the control plane object is named.")
    public Naming naming;

    @JsonPropertyDescription("How Machines are deleted.")
    public MachineSpec.Deletion deletion;

    @JsonPropertyDescription("Taints of the Nodes.")
    @Size(min = 1, max = 64)
    @ListMap({"key", "effect"})
    public List<MachineTaint> taints;

    @JsonPropertyDescription("Additional conditions that must be met before a Machine is Ready.")
    @Size(min = 1, max = 32)
    @ListMap("conditionType")
    public List<MachineReadinessGate> readinessGates;

    public TemplateRef source() {
      return InlineTemplate.orReference(template, templateRef);
    }
  }

  @MinProperties(1)
  public static class WorkersClass {
    @JsonPropertyDescription("Classes of MachineDeployments.")
    @Size(min = 1, max = 100)
    @ListMap("class")
    public List<MachineDeploymentClass> machineDeployments;

    @JsonPropertyDescription("Classes of MachinePools.")
    @Size(min = 1, max = 100)
    @ListMap("class")
    public List<MachinePoolClass> machinePools;
  }

  public static class MachinePoolClass {
    @JsonPropertyDescription("Labels and annotations of the MachinePool and its Machines.")
    public TemplateMetadata metadata;

    @JsonPropertyDescription("Name of this worker class, by which Clusters refer to it.")
    @JsonProperty("class")
    @Required
    @Size(min = 1, max = 256)
    public String className;

    @JsonPropertyDescription("Template of the pool's bootstrap configuration.")
    @Required
    public TemplateHolder bootstrap;

    @JsonPropertyDescription("Template of the infrastructure pool.")
    @Required
    public TemplateHolder infrastructure;

    @JsonPropertyDescription("Failure domains for the instances.")
    @Size(max = 100)
    public List<@Size(min = 1, max = 256) String> failureDomains;

    @JsonPropertyDescription("How MachinePools are named.")
    public Naming naming;

    @JsonPropertyDescription("How Machines are deleted.")
    public MachineSpec.Deletion deletion;

    @JsonPropertyDescription("Taints of the Nodes.")
    @Size(min = 1, max = 64)
    @ListMap({"key", "effect"})
    public List<MachineTaint> taints;

    @JsonPropertyDescription("Seconds a Machine must be Ready before it is Available.")
    @Min(0)
    public Integer minReadySeconds;
  }

  public static class MachineDeploymentClass {
    @JsonPropertyDescription("Labels and annotations of the MachineDeployment and its Machines.")
    public TemplateMetadata metadata;

    @JsonPropertyDescription("Name of this worker class, by which Clusters refer to it.")
    @JsonProperty("class")
    @Required
    @Size(min = 1, max = 256)
    public String className;

    @JsonPropertyDescription("Template of the Machines' bootstrap configuration.")
    @Required
    public TemplateHolder bootstrap;

    @JsonPropertyDescription("Infrastructure machine template of the Machines.")
    @Required
    public TemplateHolder infrastructure;

    @JsonPropertyDescription("When Machines count as unhealthy.")
    public WorkerHealthCheck healthCheck;

    @JsonPropertyDescription("Failure domain of the Machines.")
    @Size(min = 1, max = 256)
    public String failureDomain;

    @JsonPropertyDescription("How MachineDeployments are named.")
    public Naming naming;

    @JsonPropertyDescription("How Machines are deleted.")
    public WorkerDeletion deletion;

    @JsonPropertyDescription("Taints of the Nodes.")
    @Size(min = 1, max = 64)
    @ListMap({"key", "effect"})
    public List<MachineTaint> taints;

    @JsonPropertyDescription("Seconds a Machine must be Ready before it is Available.")
    @Min(0)
    public Integer minReadySeconds;

    @JsonPropertyDescription("Additional conditions that must be met before a Machine is Ready.")
    @Size(min = 1, max = 32)
    @ListMap("conditionType")
    public List<MachineReadinessGate> readinessGates;

    @JsonPropertyDescription("How Machines are replaced.")
    public RolloutClass rollout;
  }

  public static class TemplateHolder {
    @JsonPropertyDescription("Reference to the template; alternative to template.")
    public TemplateRef templateRef;

    @JsonPropertyDescription("An empty template that patches fill; alternative to templateRef.")
    public InlineTemplate template;

    public TemplateRef source() {
      return InlineTemplate.orReference(template, templateRef);
    }
  }

  @MinProperties(1)
  public static class Naming {
    @JsonPropertyDescription(
        "Go template of the name, with the variables .cluster.name, .random and, for workers,"
            + " .machineDeployment.topologyName or .machinePool.topologyName.")
    @Size(min = 1, max = 1024)
    public String template;
  }

  @MinProperties(1)
  public static class HealthCheck {
    @JsonPropertyDescription("What makes a Machine unhealthy.")
    public MachineHealthCheckSpec.Checks checks;

    @JsonPropertyDescription("When unhealthy Machines are replaced, and by which controller.")
    public MachineHealthCheckSpec.Remediation remediation;
  }

  @MinProperties(1)
  public static class WorkerHealthCheck {
    @JsonPropertyDescription("What makes a Machine unhealthy.")
    public MachineHealthCheckSpec.Checks checks;

    @JsonPropertyDescription("When unhealthy Machines are replaced, and by which controller.")
    public WorkerRemediation remediation;
  }

  /** As of a MachineHealthCheck, with the limit that is the MachineDeployment's. */
  @MinProperties(1)
  public static class WorkerRemediation {
    @JsonPropertyDescription(
        "How many Machines may be replaced at once; number or percentage. Default unlimited.")
    public IntOrString maxInFlight;

    @JsonPropertyDescription(
        "Unhealthy Machines are replaced only while this condition is met. Default always.")
    public MachineHealthCheckSpec.TriggerIf triggerIf;

    @JsonPropertyDescription(
        "Template of a remediation request. An external controller then remediates the Machine"
            + " instead of its owner.")
    public TemplateRef templateRef;
  }

  @MinProperties(1)
  public static class WorkerDeletion {
    @JsonPropertyDescription("Which Machines are deleted first when scaling down. Default Random.")
    @OneOf({"Random", "Newest", "Oldest"})
    public String order;

    @JsonPropertyDescription(
        "Maximum time to drain the node, in seconds; absent or 0 waits forever.")
    @Min(0)
    public Integer nodeDrainTimeoutSeconds;

    @JsonPropertyDescription(
        "Maximum time to wait until volumes are detached from the node, in seconds; absent or 0"
            + " waits forever.")
    @Min(0)
    public Integer nodeVolumeDetachTimeoutSeconds;

    @JsonPropertyDescription(
        "Maximum time to try deleting the Node, in seconds from the first attempt; 0 tries"
            + " forever. Default 10.")
    @Min(0)
    public Integer nodeDeletionTimeoutSeconds;
  }

  @MinProperties(1)
  public static class RolloutClass {
    @JsonPropertyDescription("How Machines are replaced.")
    public MachineDeploymentSpec.RolloutStrategy strategy;
  }

  public static class Variable {
    @JsonPropertyDescription("Name of the variable.")
    @Required
    @Size(min = 1, max = 256)
    public String name;

    @JsonPropertyDescription("Whether every Cluster must have a value for it.")
    @Required
    public Boolean required;

    @JsonPropertyDescription(
        "Labels and annotations of the variable, kept for compatibility with v1beta1.")
    public TemplateMetadata deprecatedV1Beta1Metadata;

    @JsonPropertyDescription("Schema of the variable's values.")
    @Required
    public VariableSchema schema;
  }

  public static class VariableSchema {
    @JsonPropertyDescription(
        "Schema of the value as in a CRD: type, default, enum, limits, properties, items and"
            + " x-kubernetes-validations.")
    @Required
    @Format("variable-schema")
    public JsonNode openAPIV3Schema;
  }

  public static class Patch {
    @JsonPropertyDescription("Name of the patch.")
    @Required
    @Size(min = 1, max = 256)
    public String name;

    @JsonPropertyDescription("Description of the patch.")
    @Size(min = 1, max = 1024)
    public String description;

    @JsonPropertyDescription(
        "Go template; the patch applies only if it evaluates to true. Default always.")
    @Size(min = 1, max = 256)
    public String enabledIf;

    @JsonPropertyDescription("Inline patch definitions, each with a selector and JSON patches.")
    @Size(max = 100)
    public List<PatchDefinition> definitions;

    @JsonPropertyDescription("Runtime extension handlers to call instead of inline definitions.")
    public ExternalPatch external;
  }

  public static class ExternalPatch {
    @JsonPropertyDescription("The handler that patches the templates, as HANDLER.EXTENSIONCONFIG.")
    @Size(min = 1, max = 512)
    public String generatePatchesExtension;

    @JsonPropertyDescription("The handler that checks the templates after all patches.")
    @Size(min = 1, max = 512)
    public String validateTopologyExtension;

    @JsonPropertyDescription("The handler that defines more variables.")
    @Size(min = 1, max = 512)
    public String discoverVariablesExtension;

    @JsonPropertyDescription(
        "Values for these handlers. They override those of the ExtensionConfig.")
    public Map<String, String> settings;
  }

  public static class PatchDefinition {
    @JsonPropertyDescription("Selects the templates to patch.")
    @Required
    public PatchSelector selector;

    @JsonPropertyDescription("JSON patches to apply, in order.")
    @Required
    @Size(min = 1, max = 100)
    public List<JsonPatch> jsonPatches;
  }

  public static class PatchSelector {
    @JsonPropertyDescription("API version of the templates, as the class refers to them.")
    @Required
    @Size(min = 1, max = 317)
    public String apiVersion;

    @JsonPropertyDescription("Kind of the templates.")
    @Required
    @Size(min = 1, max = 63)
    public String kind;

    @JsonPropertyDescription("Selects templates by where the ClusterClass uses them.")
    @Required
    public MatchResources matchResources;
  }

  @MinProperties(1)
  public static class MatchResources {
    @JsonPropertyDescription(
        "Selects the control plane template and its infrastructure machine template.")
    public Boolean controlPlane;

    @JsonPropertyDescription("Selects the infrastructure cluster template.")
    public Boolean infrastructureCluster;

    @JsonPropertyDescription("Selects the templates of these MachineDeployment classes.")
    public ClassNames machineDeploymentClass;

    @JsonPropertyDescription("Selects the templates of these MachinePool classes.")
    public ClassNames machinePoolClass;
  }

  public static class ClassNames {
    @JsonPropertyDescription("Names of worker classes; a leading or trailing * is a wildcard.")
    @Size(max = 100)
    public List<@Size(min = 1, max = 256) String> names;
  }

  public static class JsonPatch {
    @JsonPropertyDescription("The JSON patch operation.")
    @Required
    @OneOf({"add", "replace", "remove"})
    public String op;

    @JsonPropertyDescription("JSON pointer to the field, within /spec.")
    @Required
    @Size(min = 1, max = 512)
    public String path;

    @JsonPropertyDescription("The value, for add and replace.")
    public JsonNode value;

    @JsonPropertyDescription("Source of the value, as an alternative to value.")
    public ValueFrom valueFrom;
  }

  public static class ValueFrom {
    @JsonPropertyDescription(
        "Path of a variable, such as worker.machineType, list[0] or builtin.cluster.name.")
    @Size(min = 1, max = 256)
    public String variable;

    @JsonPropertyDescription("Go template whose result is read as YAML.")
    @Size(min = 1, max = 10240)
    public String template;
  }
}
