package io.clusterapi.model.infrastructure.azure.aks;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.TemplateRules;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.schema.FieldError;
import java.util.List;
import java.util.Optional;

/**
 * The rules of a template. A class patches it, so it may lack fields and hold placeholders. It may
 * change, as upstream's may: a topology patches the objects in place.
 */
record AsoTemplateRules(AsoKind holder) implements Rules {
  private static final String SPEC = "spec.template.spec";

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    Problems found = new Problems();
    new EntryRules(holder, false, found).check(object, SPEC + ".resources");
    found.warnings().forEach(problems::warn);
    for (FieldError error : found.errors()) {
      if (error.type() == FieldError.Type.INVALID
          || error.type() == FieldError.Type.NOT_SUPPORTED) {
        problems.warn(
            error + "; the template is usable only if a ClusterClass patch replaces this value");
      } else {
        problems.add(error);
      }
    }
    for (String field : List.of(".providerIDList", ".controlPlaneEndpoint")) {
      if (!Trees.at(object, SPEC + field).isEmpty()) {
        problems.forbidden(SPEC + field, "cannot be set in a template: the provider sets it");
      }
    }
    TemplateRules.metadata(object, problems);
  }
}
