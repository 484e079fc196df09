package io.clusterapi.topology.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.MachineHealthCheckSpec.TemplateRef;
import io.clusterapi.topology.patch.TemplateUse;
import java.util.List;
import java.util.Optional;

/** The infrastructure cluster of a topology. It has no version, so it never waits. */
record InfrastructurePart(
    Cluster cluster, TemplateRef templateRef, ClassTemplates templates, ObjectNode variables)
    implements TopologyPart {

  @Override
  public State state() {
    return State.FOLLOWING;
  }

  @Override
  public PartPlan computeDesired() {
    PatchedTemplate template = templates.patch(templateRef, TemplateUse.INFRASTRUCTURE, variables);
    ObjectNode object =
        ClusterObjects.fromTemplate(
            cluster, template.result(), cluster.getSpec().infrastructureRef);
    Metadata.markClonedFrom(object, templateRef);
    ClassTemplates.admit(object, templateRef);
    return PartPlan.applying(object, List.of(), List.of(template));
  }

  @Override
  public List<String> currentTemplates() {
    return List.of();
  }

  @Override
  public Optional<ObjectNode> computeHealthCheck() {
    return Optional.empty();
  }
}
