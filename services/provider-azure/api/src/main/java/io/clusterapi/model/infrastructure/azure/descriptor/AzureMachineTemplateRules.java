package io.clusterapi.model.infrastructure.azure.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.NewValues;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.TemplateRules;
import io.clusterapi.model.admission.Trees;
import java.util.Optional;

/** Upstream's webhook for AzureMachineTemplate. */
final class AzureMachineTemplateRules implements Rules {
  private static final String SPEC = "spec.template.spec";

  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    AzureMachineSpecRules.applyDefaults(object, SPEC);
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    JsonNode spec = Trees.at(object, SPEC);
    for (String field : new String[] {"providerID", "roleAssignmentName"}) {
      if (spec.has(field)) {
        problems.forbidden(
            SPEC + "." + field,
            "cannot be set in a template: the value is specific to one machine");
      }
    }
    if (!Trees.text(spec, "systemAssignedIdentityRole.name").isEmpty()) {
      problems.forbidden(
          SPEC + ".systemAssignedIdentityRole.name",
          "cannot be set in a template: the value is specific to one machine");
    }
    NewValues.refuse(
        object, existing, one -> AzureRefusals.ofMachine(Trees.at(one, SPEC), SPEC), problems);
    AzureMachineSpecRules.check(spec, SPEC, problems);
    WindowsRules.check(object, existing, "spec.template.", "spec", problems);
    TemplateRules.metadata(object, problems);
    TemplateRules.immutable(object, existing, SPEC, problems);
  }
}
