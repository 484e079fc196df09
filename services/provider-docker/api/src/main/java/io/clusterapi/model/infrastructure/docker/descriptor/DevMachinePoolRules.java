package io.clusterapi.model.infrastructure.docker.descriptor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Trees;
import java.util.Optional;

/** Rules for a DevMachinePool. Its backend may change: the pool then rolls. */
final class DevMachinePoolRules implements Rules {
  @Override
  public void refuseUnsupported(ObjectNode object, Problems problems) {
    String path = "spec.backend.docker.preLoadImages";
    if (!Trees.at(object, path).isEmpty()) {
      problems.forbidden(
          path, "not supported; put the images into a customImage, or let the nodes pull them");
    }
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    BackendRules.checkImage(object, "spec.backend.docker.customImage", problems);
    DevMachineRules.checkMounts(object, "spec.backend.docker.extraMounts", problems);
  }
}
