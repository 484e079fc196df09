package io.clusterapi.model.admission.core;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Groups;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.admission.Versions;
import io.clusterapi.model.core.MachinePoolSpec;
import java.util.Optional;

/** Upstream's webhook for MachinePool. */
public final class MachinePoolRules implements Rules {
  private static final String MACHINE = "spec.template.spec";
  private static final String INFRASTRUCTURE = MACHINE + ".infrastructureRef";

  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    MachineSpecRules.labelWithCluster(object);
    // A manifest without replicas must not revert the autoscaler's decision.
    if (object.at("/metadata/annotations").has(Groups.REPLICAS_MANAGED_BY_ANNOTATION)) {
      existing
          .map(old -> old.at("/spec/replicas"))
          .filter(JsonNode::isInt)
          .ifPresent(stored -> Trees.setDefault(object, "spec.replicas", stored.asInt()));
    }
    MachineSpecRules.defaultReplicas(object, existing);
    Versions.prefix(object, MACHINE + ".version");
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    MachineSpecRules.clusterNameUnchanged(object, existing, problems);
    JsonNode replicas = object.at("/spec/replicas");
    if (replicas.asInt() > MachinePoolSpec.MAX_REPLICAS) {
      problems.invalid(
          "spec.replicas",
          replicas,
          "must be at most " + MachinePoolSpec.MAX_REPLICAS + "; add another MachinePool");
    } else {
      MachineSpecRules.replicas(object, existing, problems);
    }
    MachineSpecRules.machineTemplate(object, problems);
    MachineSpecRules.skippedPreflightChecks(object, problems);
    refuseTemplate(object, INFRASTRUCTURE + ".kind", problems);
    refuseTemplate(object, MACHINE + ".bootstrap.configRef.kind", problems);
    existing
        .map(old -> Trees.at(old, INFRASTRUCTURE))
        .filter(old -> !old.equals(Trees.at(object, INFRASTRUCTURE)))
        .ifPresent(old ->
            problems.forbidden(
                INFRASTRUCTURE,
                "field is immutable, stored is %s %s: edit the referenced object instead, or add another MachinePool"
                    .formatted(old.path("kind").asText(), old.path("name").asText())));
  }

  private static void refuseTemplate(ObjectNode object, String path, Problems problems) {
    String kind = Trees.text(object, path);
    if (kind.endsWith("Template")) {
      problems.invalid(
          path,
          kind,
          "must not be a template kind: a MachinePool references one object directly, which all of"
              + " its instances share");
    }
  }
}
