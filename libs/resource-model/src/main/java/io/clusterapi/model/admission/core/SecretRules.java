package io.clusterapi.model.admission.core;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.conversion.SecretText;
import java.util.Optional;

/** Kubernetes' rules for Secrets. */
public final class SecretRules implements Rules {

  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    SecretText.intoData(object);
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    DataRules.keys(object, "data", problems);
    DataRules.size(object, problems);
    DataRules.immutable(object, existing, problems);
    existing
        .map(old -> old.path("type").asText("Opaque"))
        .filter(type -> !type.equals(object.path("type").asText("Opaque")))
        .ifPresent(type -> problems.forbidden("type", "field is immutable, stored is " + type));
    if (object.path("type").asText().equals("kubernetes.io/service-account-token")
        && !object.path("data").has("token")) {
      problems.warn(
          "type kubernetes.io/service-account-token has no effect, and the Secret stays empty; use"
              + " kubectl create token to get a token");
    }
    if (object.path("type").asText().equals("kubernetes.io/tls")) {
      for (String key : new String[] {"tls.crt", "tls.key"}) {
        if (!object.path("data").has(key)) {
          problems.required(
              "data[" + key + "]", "must be set in a Secret of type kubernetes.io/tls");
        }
      }
    }
  }
}
