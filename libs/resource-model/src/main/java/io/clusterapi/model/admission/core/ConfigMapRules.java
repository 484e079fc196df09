package io.clusterapi.model.admission.core;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import java.util.Optional;

/** Kubernetes' rules for ConfigMaps. */
public final class ConfigMapRules implements Rules {
  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    DataRules.keys(object, "data", problems);
    DataRules.keys(object, "binaryData", problems);
    DataRules.size(object, problems);
    DataRules.immutable(object, existing, problems);
    object
        .path("binaryData")
        .fieldNames()
        .forEachRemaining(key -> {
          if (object.path("data").has(key)) {
            problems.invalid(
                "binaryData[" + key + "]",
                "",
                "the same key also exists in the ConfigMap's data field");
          }
        });
  }
}
