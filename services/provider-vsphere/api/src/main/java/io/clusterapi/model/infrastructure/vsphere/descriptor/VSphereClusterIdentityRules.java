package io.clusterapi.model.infrastructure.vsphere.descriptor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.IdentityRules;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import java.util.Optional;

/** Rules for VSphereClusterIdentities. */
final class VSphereClusterIdentityRules implements Rules {
  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    IdentityRules.addMoveLabel(object);
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    IdentityRules.checkAllowedNamespaces(object.path("spec"), problems);
  }
}
