package io.clusterapi.model.infrastructure.azure.descriptor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.ChangedPaths;
import io.clusterapi.model.admission.NewValues;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Trees;
import java.util.List;
import java.util.Optional;

/** Upstream's webhook for AzureMachine. */
final class AzureMachineRules implements Rules {
  /** The fixed fields of a virtual machine. */
  private static final List<String> IMMUTABLE =
      List.of(
          "image",
          "identity",
          "userAssignedIdentities",
          "systemAssignedIdentityRole",
          "osDisk",
          "dataDisks",
          "sshPublicKey",
          "allocatePublicIP",
          "enableIPForwarding",
          "acceleratedNetworking",
          "spotVMOptions",
          "securityProfile",
          "diagnostics",
          "networkInterfaces",
          "subnetName",
          "dnsServers",
          "capacityReservationGroupID",
          "disableExtensionOperations",
          "disableVMBootstrapExtension",
          "vmExtensions");

  /** These may change until the virtual machine exists, for example to correct a refused size. */
  private static final List<String> FIXED_WITH_MACHINE =
      List.of("vmSize", "failureDomain", "additionalCapabilities");

  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    AzureMachineSpecRules.applyDefaults(object, "spec");
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    AzureMachineSpecRules.check(object.path("spec"), "spec", problems);
    WindowsRules.check(object, existing, "", "spec", problems);
    NewValues.refuse(
        object, existing, one -> AzureRefusals.ofMachine(one.path("spec"), "spec"), problems);
    existing.ifPresent(old -> {
      for (String field : IMMUTABLE) {
        ChangedPaths.refuse(object, old, "spec." + field, problems);
      }
      if (!Trees.text(old, "spec.providerID").isEmpty()) {
        String advice =
            "the virtual machine already exists; to change this value, replace the Machine by using"
                + " a new AzureMachineTemplate";
        FIXED_WITH_MACHINE.forEach(
            field -> ChangedPaths.refuse(object, old, "spec." + field, advice, problems));
      }
    });
  }
}
