package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.TemplateRules;
import io.clusterapi.model.admission.Trees;
import java.util.Optional;

/** Upstream's webhook for AWSManagedControlPlaneTemplate. */
final class AWSManagedControlPlaneTemplateRules implements Rules {
  private static final String SPEC = "spec.template.spec";

  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    AWSManagedControlPlaneSpecRules.applyDefaults(object, SPEC);
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    AWSManagedControlPlaneSpecRules.check(Trees.at(object, SPEC), SPEC, problems);
    ChosenValues.warnOfEndpoint(object, existing, SPEC, problems);
    AWSClusterLimits.checkTemplate(object, existing, problems);
    TemplateRules.metadata(object, problems);
    TemplateRules.immutable(object, existing, SPEC, problems);
  }
}
