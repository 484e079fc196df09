package io.clusterapi.model.infrastructure.vsphere.descriptor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Selectors;
import io.clusterapi.model.admission.TemplateRules;
import io.clusterapi.model.admission.Trees;
import java.util.Optional;

/** Rules for VSphereClusters and, under another path, for their templates. */
final class VSphereClusterRules implements Rules {
  private static final String TEMPLATE = "spec.template.spec";

  private final String path;

  VSphereClusterRules(String path) {
    this.path = path;
  }

  /** A template for a ClusterClass may be empty if patches provide all values. */
  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    if (path.equals(TEMPLATE) && object.path("spec").isObject() && object.get("spec").isEmpty()) {
      object.remove("spec");
    }
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    Selectors.check(
        Trees.at(object, path + ".failureDomainSelector"),
        path + ".failureDomainSelector",
        problems);
    VSphereFieldRules.thumbprint(Trees.at(object, path), path, problems);
    if (path.equals(TEMPLATE)) {
      TemplateRules.metadata(object, problems);
      TemplateRules.immutable(object, existing, TEMPLATE, problems);
    }
  }
}
