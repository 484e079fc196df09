package io.clusterapi.model.infrastructure.maas.descriptor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.NewValues;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.TemplateRules;
import io.clusterapi.model.admission.Trees;
import java.util.List;
import java.util.Optional;

/**
 * Upstream's webhook for MaasMachineTemplate only keeps image, minCPU and minMemory. Here the whole
 * spec is fixed, as in every other template.
 */
final class MaasMachineTemplateRules implements Rules {
  private static final String SPEC = "spec.template.spec";

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    for (String field : List.of("providerID", "systemID")) {
      if (!Trees.at(object, SPEC + "." + field).isMissingNode()) {
        problems.forbidden(
            SPEC + "." + field,
            "cannot be set in a template: the value is specific to one machine");
      }
    }
    MaasMachineSpecRules.check(Trees.at(object, SPEC), SPEC, problems);
    NewValues.refuse(
        object, existing, one -> MaasRefusals.ofMachine(Trees.at(one, SPEC), SPEC), problems);
    TemplateRules.metadata(object, problems);
    TemplateRules.immutable(object, existing, SPEC, problems);
  }
}
