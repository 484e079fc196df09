package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.ChangedPaths;
import io.clusterapi.model.admission.IdentityRules;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import java.util.List;
import java.util.Optional;

/** Upstream's webhook for AWSClusterControllerIdentity. */
final class AWSClusterControllerIdentityRules implements Rules {
  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    IdentityRules.addMoveLabel(object);
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    String name = object.path("metadata").path("name").asText();
    if (!name.equals("default")) {
      problems.invalid(
          "metadata.name",
          name,
          "must be default, because only one AWSClusterControllerIdentity can exist");
    }
    IdentityRules.checkAllowedNamespaces(object.path("spec"), problems);
    if (existing.isPresent() && !existing.get().path("spec").equals(object.path("spec"))) {
      List<String> changed =
          ChangedPaths.between(existing.get().path("spec"), object.path("spec"), "spec");
      // An empty allowedNamespaces allows all, an absent one none.
      problems.forbidden(
          changed.isEmpty() ? "spec.allowedNamespaces" : changed.getFirst(),
          "field is immutable; delete the identity and create it again");
    }
  }
}
