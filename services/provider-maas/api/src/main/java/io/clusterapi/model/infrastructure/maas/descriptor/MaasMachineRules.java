package io.clusterapi.model.infrastructure.maas.descriptor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.ChangedPaths;
import io.clusterapi.model.admission.NewValues;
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

  /** MAAS reads these once, to choose and deploy a host. They may change while no host fits. */
  private static final List<String> FIXED_WITH_HOST =
      List.of(
          "spec.failureDomain",
          "spec.resourcePool",
          "spec.minDiskSize",
          "spec.tags",
          "spec.deployInMemory");

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    MaasMachineSpecRules.check(object.path("spec"), "spec", problems);
    NewValues.refuse(
        object, existing, one -> MaasRefusals.ofMachine(Trees.at(one, "spec"), "spec"), problems);
    existing.ifPresent(old -> {
      IMMUTABLE.forEach(path -> ChangedPaths.refuse(object, old, path, problems));
      if (!Trees.text(old, "spec.systemID").isEmpty()) {
        String advice =
            "a MAAS machine is already allocated; to change this value, replace the Machine by using"
                + " a new MaasMachineTemplate";
        FIXED_WITH_HOST.forEach(path -> ChangedPaths.refuse(object, old, path, advice, problems));
      }
      SET_ONCE.stream()
          .filter(path -> !Trees.text(old, path).isEmpty())
          .forEach(path -> ChangedPaths.refuse(object, old, path, problems));
    });
  }
}
