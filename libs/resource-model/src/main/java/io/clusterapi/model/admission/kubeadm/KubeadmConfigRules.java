package io.clusterapi.model.admission.kubeadm;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.BootstrapEdits;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import java.util.Optional;

/** Upstream's webhook for KubeadmConfig. An absent format means cloud-config. */
public final class KubeadmConfigRules implements Rules {
  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    KubeadmSpecRules.check(object.path("spec"), "spec", problems);
    // Upstream's controllers and tools make such edits, so a refusal would stop them.
    BootstrapEdits.findLate(object, existing).stream()
        .findFirst()
        .ifPresent(field ->
            problems.warn(field + " has no effect on the instance: " + BootstrapEdits.TOO_LATE));
  }
}
