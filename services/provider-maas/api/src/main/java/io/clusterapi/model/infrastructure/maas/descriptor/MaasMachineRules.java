package io.clusterapi.model.infrastructure.maas.descriptor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.ChangedPaths;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Trees;
import java.util.List;
import java.util.Optional;

/**
 * Upstream's webhook for MaasMachine: image, minCPU, minMemory and the provider's own values are
 * fixed.
 */
final class MaasMachineRules implements Rules {
  private static final List<String> IMMUTABLE =
      List.of("spec.image", "spec.minCPU", "spec.minMemory");
  private static final List<String> SET_ONCE = List.of("spec.providerID", "spec.systemID");

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    MaasMachineSpecRules.check(object.path("spec"), "spec", problems);
    existing.ifPresent(
        old -> {
          IMMUTABLE.forEach(path -> ChangedPaths.refuse(object, old, path, problems));
          SET_ONCE.stream()
              .filter(path -> !Trees.text(old, path).isEmpty())
              .forEach(path -> ChangedPaths.refuse(object, old, path, problems));
        });
  }
}
