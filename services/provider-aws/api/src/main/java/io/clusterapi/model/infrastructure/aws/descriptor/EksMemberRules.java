package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.NotCreated;
import io.clusterapi.model.admission.ChangedPaths;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/** Rules that node groups share with Fargate profiles or control planes. */
final class EksMemberRules {
  private static final Pattern POLICY =
      Pattern.compile("arn:[a-z-]+:iam::(aws|[0-9]{12}):policy/[!-~]{1,640}");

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
          "must contain only letters, digits, - and _, and begin with a letter or digit");
    }
  }

  static void refuseRoleSettings(ObjectNode object, Problems problems) {
    refuse(
        object,
        List.of("spec.rolePath", "spec.rolePermissionsBoundary"),
        "this field is not supported; create the IAM role yourself and set roleName",
        problems);
  }

  static void checkPolicies(JsonNode policies, String path, Problems problems) {
    for (int i = 0; i < policies.size(); i++) {
      if (!POLICY.matcher(policies.get(i).asText()).matches()) {
        problems.invalid(path + "[" + i + "]", policies.get(i), "must be the ARN of an IAM policy");
      }
    }
  }

  /** With additional policies, the provider creates the role before the main resource. */
  static void keepRole(ObjectNode object, ObjectNode old, Problems problems) {
    if (Trees.at(old, "spec.roleAdditionalPolicies").isEmpty()
        ? NotCreated.mayHaveMain(old)
        : NotCreated.mayHaveAny(old)) {
      ChangedPaths.refuse(object, old, "spec.roleName", problems);
    }
  }

  /** Policies need a role that the provider makes, and EKS cannot change the role. */
  static void refuseFirstPolicy(ObjectNode object, ObjectNode old, Problems problems) {
    String path = "spec.roleAdditionalPolicies";
    if (Trees.at(old, path).isEmpty() && !Trees.at(object, path).isEmpty()) {
      problems.forbidden(
          path,
          "cannot be added after this object is created, because EKS cannot switch to another IAM"
              + " role; attach the policies to the current role in IAM yourself");
    }
  }

  static void refuse(ObjectNode object, List<String> paths, String why, Problems problems) {
    paths.stream()
        .filter(path -> !Trees.at(object, path).isMissingNode() && !Trees.at(object, path).isNull())
        .forEach(path -> problems.forbidden(path, why));
  }
}
