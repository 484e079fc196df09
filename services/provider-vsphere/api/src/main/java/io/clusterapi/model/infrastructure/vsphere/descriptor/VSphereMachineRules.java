package io.clusterapi.model.infrastructure.vsphere.descriptor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.ChangedPaths;
import io.clusterapi.model.admission.NewValues;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Trees;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Upstream's webhook for VSphereMachine. */
final class VSphereMachineRules implements Rules {
  private static final List<String> MUTABLE =
      List.of(
          "spec.providerID",
          "spec.powerOffMode",
          "spec.guestSoftPowerOffTimeoutSeconds",
          "spec.network.devices");

  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    // A clone is stored without these defaults. They are immutable, so a later write cannot add
    // them.
    Map.of("spec.datacenter", "*", "spec.os", "Linux")
        .forEach((path, value) -> {
          if (object.path("spec").isObject()
              && existing.filter(old -> Trees.at(old, path).isMissingNode()).isEmpty()) {
            Trees.setDefault(object, path, value);
          }
        });
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    VSphereFieldRules.clone(object.path("spec"), "spec", problems);
    VSphereFieldRules.naming(object, "spec.naming.template", problems);
    VSphereFieldRules.windowsName(object, problems);
    NewValues.refuse(
        object,
        existing,
        one -> VSphereRefusals.ofMachine(Trees.at(one, "spec"), "spec"),
        problems);
    existing.ifPresent(old -> immutable(old, object, MUTABLE, problems));
    existing
        .filter(old -> !Trees.text(old, "spec.providerID").isEmpty())
        .ifPresent(old ->
            ChangedPaths.refuse(
                object,
                old,
                "spec.network.devices",
                "the virtual machine has already been cloned; to change this value, replace the Machine"
                    + " by using a new VSphereMachineTemplate",
                problems));
  }

  static void immutable(
      ObjectNode old, ObjectNode object, List<String> mutable, Problems problems) {
    for (String path : ChangedPaths.between(old.path("spec"), object.path("spec"), "spec")) {
      if (!ChangedPaths.isIn(mutable, path)) {
        problems.forbidden(
            path, "cannot be modified; replace the Machine to change its virtual machine");
      }
    }
  }
}
