package io.clusterapi.model.infrastructure.docker.descriptor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.TemplateRules;
import io.clusterapi.model.admission.Trees;
import java.util.List;
import java.util.Optional;

/** Rules for a DevMachinePool or its template. A pool's backend may change: the pool then rolls. */
record DevMachinePoolRules(boolean template) implements Rules {
  @Override
  public void refuseUnsupported(ObjectNode object, Problems problems) {
    String path = spec() + ".backend.docker.preLoadImages";
    if (!Trees.at(object, path).isEmpty()) {
      problems.forbidden(
          path, "not supported; put the images into a customImage, or let the nodes pull them");
    }
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    BackendRules.checkImage(object, spec() + ".backend.docker.customImage", problems);
    DevMachineRules.checkMounts(object, spec() + ".backend.docker.extraMounts", problems);
    if (!template) {
      return;
    }
    for (String field : List.of(".providerID", ".providerIDList")) {
      if (!Trees.at(object, spec() + field).isMissingNode()) {
        problems.forbidden(spec() + field, "cannot be set in a template: it belongs to one pool");
      }
    }
    TemplateRules.metadata(object, problems);
    TemplateRules.immutable(object, existing, spec(), problems);
  }

  private String spec() {
    return template ? "spec.template.spec" : "spec";
  }
}
