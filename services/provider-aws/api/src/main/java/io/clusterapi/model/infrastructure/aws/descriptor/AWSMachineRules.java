package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.ChangedPaths;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Trees;
import java.util.List;
import java.util.Optional;

/** Upstream's webhook for AWSMachine. */
final class AWSMachineRules implements Rules {
  /**
   * The fields that may change, each with its subfields: the provider sets them later, applies them
   * to a running instance, or reads them at the launch.
   */
  private static final List<String> MUTABLE =
      List.of(
          "spec.providerID",
          "spec.instanceID",
          "spec.additionalTags",
          "spec.additionalSecurityGroups",
          "spec.cloudInit.secretPrefix",
          "spec.cloudInit.secretCount",
          "spec.cloudInit.secureSecretsBackend",
          "spec.privateDnsName.enableResourceNameDnsAAAARecord",
          "spec.privateDnsName.enableResourceNameDnsARecord");

  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    AWSMachineSpecRules.applyDefaults(object, "spec");
    boolean skipped = Trees.at(object, "spec.cloudInit.insecureSkipSecretsManager").asBoolean();
    if (!skipped && !object.path("spec").has("ignition")) {
      Trees.setDefault(object, "spec.cloudInit.secureSecretsBackend", "secrets-manager");
    }
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    AWSMachineSpecRules.check(object.path("spec"), "spec", problems);
    AWSMachineSpecRules.refuseMetadataTags(object, existing, "spec", problems);
    existing.ifPresent(old -> {
      for (String path : ChangedPaths.between(old.path("spec"), object.path("spec"), "spec")) {
        if (!ChangedPaths.isIn(MUTABLE, path)) {
          problems.forbidden(
              path, "cannot be modified; replace the Machine to change its instance");
        }
      }
      if (!Trees.text(old, "spec.instanceID").isEmpty()) {
        keepLaunch(object, old, problems);
      }
    });
    AWSMachineLimits.check(object, existing, "spec", problems);
  }

  /** Only the launch reads these fields. A write may still spell out their defaults. */
  private static void keepLaunch(ObjectNode object, ObjectNode old, Problems problems) {
    String advice =
        "the instance is already launched; to change this value, replace the Machine by using a"
            + " new AWSMachineTemplate";
    for (String record : List.of("ARecord", "AAAARecord")) {
      String path = "spec.privateDnsName.enableResourceNameDns" + record;
      if (Trees.at(old, path).asBoolean() != Trees.at(object, path).asBoolean()) {
        ChangedPaths.refuse(object, old, path, advice, problems);
      }
    }
    String backend = "spec.cloudInit.secureSecretsBackend";
    String usual = "secrets-manager";
    if (!Trees.at(old, backend).asText(usual).equals(Trees.at(object, backend).asText(usual))) {
      ChangedPaths.refuse(object, old, backend, advice, problems);
    }
  }
}
