package io.clusterapi.model.admission.access;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import java.util.List;
import java.util.Optional;

/** Warns of the fields for Pods, which many charts write. */
public final class ServiceAccountRules implements Rules {
  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    for (String field : List.of("automountServiceAccountToken", "imagePullSecrets", "secrets")) {
      if (object.path(field).asBoolean() || !object.path(field).isEmpty()) {
        problems.warn(
            field
                + " has no effect, since the management plane runs no Pods; use kubectl create"
                + " token to get a token");
      }
    }
  }
}
