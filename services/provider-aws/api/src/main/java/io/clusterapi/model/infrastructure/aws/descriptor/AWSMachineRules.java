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
   * The fields that may change, each with its subfields: the provider sets them later or applies
   * them to a running instance.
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
    existing.ifPresent(
        old -> {
          for (String path : ChangedPaths.between(old.path("spec"), object.path("spec"), "spec")) {
            if (!ChangedPaths.isIn(MUTABLE, path)) {
              problems.forbidden(path, "cannot be modified; an instance is replaced, not changed");
            }
          }
        });
    AWSMachineLimits.check(object, existing, "spec", problems);
  }
}
