package io.clusterapi.model.infrastructure.vsphere.descriptor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.ChangedPaths;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Selectors;
import io.clusterapi.model.admission.TemplateRules;
import io.clusterapi.model.admission.Trees;
import java.util.Optional;

/** Rules for VSphereClusters and, under another path, for their templates. */
final class VSphereClusterRules implements Rules {
  private static final String TEMPLATE = "spec.template.spec";
  private static final String HOST = "spec.controlPlaneEndpoint.host";
  private static final String PORT = "spec.controlPlaneEndpoint.port";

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
      return;
    }
    if (!Trees.at(object, "spec.clusterModules").isEmpty()) {
      problems.warn(VSphereRefusals.MODULES.message());
    }
    if (Trees.text(object, HOST).isEmpty()) {
      problems.warn(VSphereRefusals.NO_ENDPOINT.message());
    }
    existing
        .filter(old -> Trees.at(old, "status.initialization.provisioned").asBoolean())
        .ifPresent(old -> keepEndpoint(object, old, problems));
  }

  private static void keepEndpoint(ObjectNode object, ObjectNode old, Problems problems) {
    String advice =
        "the Cluster and its certificates already use this endpoint; to use another endpoint,"
            + " create another cluster";
    ChangedPaths.refuse(object, old, HOST, advice, problems);
    // The provider fills in a missing port.
    if (Trees.at(object, PORT).isInt() && Trees.at(old, PORT).isInt()) {
      ChangedPaths.refuse(object, old, PORT, advice, problems);
    }
  }
}
