package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClassSpec.ControlPlaneClass;
import io.clusterapi.model.core.ClusterTopology.ControlPlaneTopology;
import io.clusterapi.model.core.MachineHealthCheckSpec.TemplateRef;
import io.clusterapi.topology.patch.PatchStep;
import io.clusterapi.topology.patch.TemplateUse;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The control plane of a topology, of any kind that follows Cluster API's contract. A class without
 * {@code machineInfrastructure} describes a control plane without Machines.
 *
 * @param variables the variables of the Cluster, without the overrides of the control plane
 */
record ControlPlanePart(
    Cluster cluster,
    ControlPlaneTopology topology,
    ControlPlaneClass definition,
    Optional<ControlPlaneFacts> existing,
    UpgradeSteps.ControlPlaneStep step,
    ClassTemplates templates,
    ObjectNode variables)
    implements TopologyPart {

  @Override
  public State state() {
    return step.state().waits() ? State.WAITING_FOR_UPGRADE : State.FOLLOWING;
  }

  @Override
  public PartPlan computeDesired() {
    if (definition.machineInfrastructure == null) {
      PatchedTemplate template = patch(definition.source(), Optional.empty());
      ObjectNode object = computeObject(template);
      ClassTemplates.admit(object, definition.source());
      return PartPlan.applying(object, List.of(), List.of(template));
    }
    TemplateRef hostsRef = definition.machineInfrastructure.source();
    PatchedTemplate hosts = patch(hostsRef, Optional.empty());
    ObjectNode copy =
        templates.copy(
            hostsRef,
            hosts,
            cluster.getMetadata().getName(),
            existing.flatMap(ControlPlaneFacts::machineTemplate));
    PatchedTemplate template = patch(definition.source(), Optional.of(Metadata.name(copy)));
    ObjectNode object = computeObject(template);
    setMachineTemplate(object, copy);
    ClassTemplates.admit(object, definition.source());
    return PartPlan.applying(object, List.of(copy), List.of(hosts, template));
  }

  @Override
  public List<String> currentTemplates() {
    return existing.flatMap(ControlPlaneFacts::machineTemplate).stream().toList();
  }

  @Override
  public Optional<ObjectNode> computeHealthCheck() {
    return HealthChecks.choose(
            topology.healthCheck, definition.healthCheck, "spec.topology.controlPlane.healthCheck")
        .map(contents ->
            ClusterObjects.healthCheck(
                cluster, name(), contents, Map.of(Groups.CONTROL_PLANE_LABEL, "")));
  }

  private String name() {
    return cluster.getSpec().controlPlaneRef.name;
  }

  /**
   * @param machineTemplate the name of the copy for the hosts, once it is known
   */
  private PatchedTemplate patch(TemplateRef reference, Optional<String> machineTemplate) {
    ObjectNode visible = Builtins.withOverrides(variables, topology.variables);
    ObjectNode builtin = visible.withObjectProperty("builtin").putObject("controlPlane");
    builtin.put("name", name()).put("version", step.version());
    if (topology.replicas != null) {
      builtin.put("replicas", topology.replicas);
    }
    builtin.set("metadata", Metadata.labelsAndAnnotations(declaredMetadata()));
    machineTemplate.ifPresent(
        copy -> builtin.withObject("/machineTemplate/infrastructureRef").put("name", copy));
    return templates.patch(reference, TemplateUse.CONTROL_PLANE, visible);
  }

  /** An object with the metadata of class and topology, without that of the template. */
  private ObjectNode declaredMetadata() {
    ObjectNode labelled = ClusterObjects.create(cluster, "", "", name());
    Metadata.add(labelled, topology.metadata, definition.metadata);
    return labelled;
  }

  private ObjectNode computeObject(PatchedTemplate template) {
    ObjectNode object =
        ClusterObjects.fromTemplate(cluster, template.result(), cluster.getSpec().controlPlaneRef);
    // A patch that writes a whole map must not drop an annotation such as skip-kube-proxy.
    if (template.steps().stream().anyMatch(PatchStep::overwritesMetadata)) {
      Metadata.add(object, topology.metadata, definition.metadata);
    }
    Metadata.markClonedFrom(object, definition.source());
    ObjectNode spec = object.withObjectProperty("spec");
    spec.put("version", step.version());
    if (topology.replicas != null) {
      spec.put("replicas", topology.replicas);
    }
    if (topology.rollout != null && topology.rollout.after != null) {
      spec.withObjectProperty("rollout").put("after", topology.rollout.after);
    }
    return object;
  }

  private void setMachineTemplate(ObjectNode object, ObjectNode hosts) {
    ObjectNode machineTemplate = object.withObject("/spec/machineTemplate");
    Metadata.propagate(declaredMetadata(), machineTemplate);
    ObjectNode machine = object.objectNode();
    machine.set("infrastructureRef", ClusterObjects.referenceTo(hosts));
    Fields.put(machine, "readinessGates", topology.readinessGates, definition.readinessGates);
    Fields.put(machine, "taints", topology.taints, definition.taints);
    if (!templates.hasOlderControlPlane()) {
      Fields.merge(
          machineTemplate.withObjectProperty("spec").setAll(machine),
          "deletion",
          topology.deletion,
          definition.deletion);
      return;
    }
    // Contract v1beta1 has no level "spec", a version in its reference, and durations as texts.
    machine
        .withObjectProperty("infrastructureRef")
        .put("apiVersion", hosts.path("apiVersion").asText())
        .put("namespace", cluster.getMetadata().getNamespace())
        .remove("apiGroup");
    Fields.merge(machine, "deletion", topology.deletion, definition.deletion);
    machine
        .path("deletion")
        .forEachEntry((field, seconds) ->
            machineTemplate.put(field.replaceFirst("Seconds$", ""), seconds.asText() + "s"));
    machineTemplate.setAll(machine.<ObjectNode>without("deletion"));
  }
}
