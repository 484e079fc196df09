package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.ChangedPaths;
import io.clusterapi.model.admission.IdentityRules;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import java.util.Optional;

/** Upstream's webhook for AWSClusterStaticIdentity. */
final class AWSClusterStaticIdentityRules implements Rules {
  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    IdentityRules.addMoveLabel(object);
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    IdentityRules.checkAllowedNamespaces(object.path("spec"), problems);
    existing.ifPresent(old -> ChangedPaths.refuse(object, old, "spec.secretRef", problems));
  }
}
