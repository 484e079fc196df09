package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.IdentityRules;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import java.util.Optional;

/** Upstream's webhook for AWSClusterRoleIdentity. */
final class AWSClusterRoleIdentityRules implements Rules {
  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    IdentityRules.addMoveLabel(object);
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    if (!object.path("spec").has("sourceIdentityRef")) {
      problems.required(
          "spec.sourceIdentityRef",
          "must refer to the identity whose credentials are used to assume this role");
    }
    IdentityRules.checkAllowedNamespaces(object.path("spec"), problems);
  }
}
