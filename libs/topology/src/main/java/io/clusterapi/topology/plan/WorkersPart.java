package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClassSpec;
import io.clusterapi.model.core.ClusterClassSpec.MachineDeploymentClass;
import io.clusterapi.model.core.ClusterTopology.MachineDeploymentTopology;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineHealthCheckSpec.TemplateRef;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.core.WorkerKind;
import io.clusterapi.topology.patch.TemplateUse;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One MachineDeployment of a topology, with its templates.
 *
 * @param variables the variables of the Cluster, without the overrides of this entry
 */
record WorkersPart(
    Cluster cluster,
    MachineDeploymentTopology topology,
    MachineDeploymentClass definition,
    Optional<MachineDeployment> existing,
    UpgradeSteps.Step step,
    ClassTemplates templates,
    ObjectNode variables)
    implements TopologyPart {

  /** The worker class that an entry of the topology names. */
  static MachineDeploymentClass findClass(ClusterClassSpec spec, MachineDeploymentTopology entry) {
    List<MachineDeploymentClass> classes =
        spec.workers == null || spec.workers.machineDeployments == null
            ? List.of()
            : spec.workers.machineDeployments;
    return classes.stream()
        .filter(workerClass -> workerClass.className.equals(entry.className))
        .findFirst()
        .orElseThrow(() ->
            new TopologyFailure(
                "%s.class: the ClusterClass has no class %s; it defines %s"
                    .formatted(
                        path(entry),
                        entry.className,
                        classes.stream().map(workerClass -> workerClass.className).toList())));
  }

  private static String path(MachineDeploymentTopology entry) {
    return "spec.topology.workers.machineDeployments[" + entry.name + "]";
  }

  @Override
  public State state() {
    if (existing.filter(MachineDeployment::isMarkedForDeletion).isPresent()) {
      return State.DELETING;
    }
    return step.waits() ? State.WAITING_FOR_UPGRADE : State.FOLLOWING;
  }

  @Override
  public PartPlan computeDesired() {
    ObjectNode object =
        ClusterObjects.create(cluster, ClusterObjects.CORE_VERSION, "MachineDeployment", name());
    Metadata.add(object, topology.metadata, definition.metadata);
    object.withObject("/metadata/labels").put(TopologyLabels.DEPLOYMENT, topology.name);
    ObjectNode visible = visibleVariables(object);
    TemplateUse use = TemplateUse.workers(definition.className);
    String prefix = cluster.getMetadata().getName() + "-" + topology.name;
    Optional<MachineSpec> stored = existing.map(deployment -> deployment.getSpec().template.spec);

    TemplateRef hostsRef = definition.infrastructure.source();
    PatchedTemplate hosts = templates.patch(hostsRef, use, visible);
    ObjectNode hostsCopy =
        templates.copy(
            hostsRef, hosts, prefix, stored.map(machine -> machine.infrastructureRef.name));

    // The bootstrap data may name objects that belong to the template of the hosts.
    visible
        .withObject("/builtin/machineDeployment/infrastructureRef")
        .put("name", Metadata.name(hostsCopy));
    TemplateRef bootstrapRef = definition.bootstrap.source();
    PatchedTemplate bootstrap = templates.patch(bootstrapRef, use, visible);
    ObjectNode bootstrapCopy =
        templates.copy(
            bootstrapRef,
            bootstrap,
            prefix,
            stored.map(machine -> machine.bootstrap.configRef).map(reference -> reference.name));

    setSpec(
        object, ClusterObjects.referenceTo(hostsCopy), ClusterObjects.referenceTo(bootstrapCopy));
    ClassTemplates.admit(object, hostsRef);
    return PartPlan.applying(object, List.of(hostsCopy, bootstrapCopy), List.of(hosts, bootstrap));
  }

  @Override
  public List<String> currentTemplates() {
    return existing
        .map(deployment -> CurrentTopology.templateNames(deployment.getSpec().template.spec))
        .orElse(List.of());
  }

  @Override
  public Optional<ObjectNode> computeHealthCheck() {
    return HealthChecks.choose(
            topology.healthCheck, definition.healthCheck, path(topology) + ".healthCheck")
        .filter(_ -> step.state() != UpgradeSteps.WorkersState.CREATION_DEFERRED)
        .map(contents ->
            ClusterObjects.healthCheck(
                cluster,
                name(),
                contents,
                Map.of(TopologyLabels.OWNED, "", TopologyLabels.DEPLOYMENT, topology.name)));
  }

  private String name() {
    return existing
        .map(deployment -> deployment.getMetadata().getName())
        .orElseGet(() ->
            TopologyNames.workers(
                cluster, WorkerKind.DEPLOYMENT, definition.naming, topology.name));
  }

  private ObjectNode visibleVariables(ObjectNode object) {
    ObjectNode visible = Builtins.withOverrides(variables, topology.variables);
    ObjectNode builtin = visible.withObjectProperty("builtin").putObject("machineDeployment");
    builtin.put("version", step.version()).put("class", topology.className);
    builtin.put("name", name()).put("topologyName", topology.name);
    if (topology.replicas != null) {
      builtin.put("replicas", topology.replicas);
    }
    builtin.set("metadata", Metadata.labelsAndAnnotations(object));
    return visible;
  }

  private void setSpec(ObjectNode object, ObjectNode infrastructure, ObjectNode bootstrap) {
    ObjectNode spec = object.putObject("spec");
    spec.put("clusterName", cluster.getMetadata().getName());
    if (topology.replicas != null) {
      spec.put("replicas", topology.replicas);
    }
    Fields.merge(spec, "rollout", topology.rollout, definition.rollout);
    JsonNode deletion = mergeDeletion();
    if (deletion.has("order")) {
      spec.putObject("deletion").set("order", deletion.get("order"));
    }
    JsonNode maxInFlight = maxInFlight();
    if (!maxInFlight.isMissingNode()) {
      spec.putObject("remediation").set("maxInFlight", maxInFlight);
    }
    ObjectNode selector = spec.putObject("selector").putObject("matchLabels");
    JsonNode labels = object.path("metadata").path("labels");
    for (String label :
        List.of(Groups.CLUSTER_NAME_LABEL, TopologyLabels.OWNED, TopologyLabels.DEPLOYMENT)) {
      selector.set(label, labels.get(label));
    }
    ObjectNode template = spec.putObject("template");
    Metadata.propagate(object, template);
    ObjectNode machine = template.putObject("spec");
    machine.put("clusterName", cluster.getMetadata().getName()).put("version", step.version());
    machine.putObject("bootstrap").set("configRef", bootstrap);
    machine.set("infrastructureRef", infrastructure);
    Fields.put(machine, "failureDomain", topology.failureDomain, definition.failureDomain);
    Fields.put(machine, "minReadySeconds", topology.minReadySeconds, definition.minReadySeconds);
    Fields.put(machine, "readinessGates", topology.readinessGates, definition.readinessGates);
    Fields.put(machine, "taints", topology.taints, definition.taints);
    ObjectNode timeouts = deletion.deepCopy();
    timeouts.remove("order");
    if (!timeouts.isEmpty()) {
      machine.set("deletion", timeouts);
    }
  }

  private JsonNode mergeDeletion() {
    ObjectNode holder = Mapper.json().createObjectNode();
    Fields.merge(holder, "deletion", topology.deletion, definition.deletion);
    return holder.withObjectProperty("deletion");
  }

  private JsonNode maxInFlight() {
    JsonNode fromTopology = Mapper.valueToTree(topology).at("/healthCheck/remediation/maxInFlight");
    return fromTopology.isMissingNode()
        ? Mapper.valueToTree(definition).at("/healthCheck/remediation/maxInFlight")
        : fromTopology;
  }
}
