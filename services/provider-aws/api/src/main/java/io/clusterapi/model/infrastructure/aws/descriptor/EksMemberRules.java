package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Rules that node groups and Fargate profiles share. */
final class EksMemberRules {
  private EksMemberRules() {}

  /** Names the object in EKS as upstream does, unless it has a name there. */
  static void defaultName(
      ObjectNode object, Optional<ObjectNode> existing, String path, int longest) {
    if (!Trees.text(object, path).isEmpty()) {
      return;
    }
    String name =
        (Trees.text(object, "metadata.namespace") + "_" + Trees.text(object, "metadata.name"))
            .replace('.', '_');
    Trees.put(
        object,
        path,
        existing
            .map(old -> Trees.text(old, path))
            .filter(stored -> !stored.isEmpty())
            .orElse(
                name.length() <= longest
                    ? name
                    : "capa_" + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))));
  }

  static void checkName(ObjectNode object, String path, Problems problems) {
    if (!Trees.text(object, path).matches("[0-9A-Za-z][\\w-]*")) {
      problems.invalid(
          path,
          Trees.at(object, path),
          "must be letters, digits, - and _, and begin with a letter or digit");
    }
  }

  static void refuseRoleSettings(ObjectNode object, Problems problems) {
    refuse(
        object,
        List.of("spec.roleAdditionalPolicies", "spec.rolePath", "spec.rolePermissionsBoundary"),
        "not supported, because the provider makes no IAM roles; name an existing one in roleName",
        problems);
  }

  static void refuse(ObjectNode object, List<String> paths, String why, Problems problems) {
    paths.stream()
        .filter(path -> !Trees.at(object, path).isMissingNode() && !Trees.at(object, path).isNull())
        .forEach(path -> problems.forbidden(path, why));
  }
}
