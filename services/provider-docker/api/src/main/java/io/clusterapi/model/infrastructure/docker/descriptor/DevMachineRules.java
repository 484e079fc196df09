package io.clusterapi.model.infrastructure.docker.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.ChangedPaths;
import io.clusterapi.model.admission.NewValues;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.TemplateRules;
import io.clusterapi.model.admission.Trees;
import java.util.List;
import java.util.Optional;

/**
 * Rules for a DevMachine or its template. A container cannot change, and the provider checks its
 * mounts only once, so the backend is set once.
 */
record DevMachineRules(boolean template) implements Rules {
  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    String spec = template ? "spec.template.spec" : "spec";
    BackendRules.requireOneBackend(object, spec, problems);
    BackendRules.checkImage(object, spec + ".backend.docker.customImage", problems);
    checkMounts(object, spec + ".backend.docker.extraMounts", problems);
    NewValues.refuse(
        object, existing, one -> DevRefusals.ofMachine(Trees.at(one, spec), spec), problems);
    if (!Trees.at(object, spec + ".backend.docker.preLoadImages").isEmpty()) {
      problems.warn(spec + DevRefusals.PRELOADING);
    }
    if (template) {
      if (!Trees.at(object, spec + ".providerID").isMissingNode()) {
        problems.forbidden(
            spec + ".providerID",
            "cannot be set in a template: the value is specific to one machine");
      }
      TemplateRules.metadata(object, problems);
      TemplateRules.immutable(object, existing, spec, problems);
      return;
    }
    for (String path : List.of("spec.backend", "spec.providerID")) {
      existing
          .filter(old -> !Trees.at(old, path).isMissingNode())
          .ifPresent(old -> ChangedPaths.refuse(object, old, path, problems));
    }
  }

  static void checkMounts(ObjectNode object, String path, Problems problems) {
    JsonNode mounts = Trees.at(object, path);
    for (int i = 0; i < mounts.size(); i++) {
      for (String field : List.of("hostPath", "containerPath")) {
        String value = mounts.get(i).path(field).asText("");
        // Podman joins the fields of a mount with commas and splits them again.
        if (!value.startsWith("/") || value.contains(",")) {
          problems.invalid(
              "%s[%d].%s".formatted(path, i, field),
              value,
              "must be an absolute path without a comma");
        }
      }
    }
  }
}
