package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.admission.Names;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** Rules for the EKS Pod Identity associations of a control plane or its template. */
final class PodIdentityRules {
  private static final String AGENT = "eks-pod-identity-agent";
  private static final Pattern ROLE =
      Pattern.compile("arn:[a-z-]+:iam::[0-9]{12}:role/[!-~]{1,576}");

  private PodIdentityRules() {}

  static void check(JsonNode spec, String specPath, Problems problems) {
    JsonNode associations = spec.path("podIdentityAssociations");
    String path = specPath + ".podIdentityAssociations";
    Set<String> serviceAccounts = new HashSet<>();
    for (int i = 0; i < associations.size(); i++) {
      JsonNode association = associations.get(i);
      String at = path + "[" + i + "]";
      String namespace = Trees.text(association, "serviceAccountNamespace");
      String name = Trees.text(association, "serviceAccountName");
      Names.dnsLabel(namespace)
          .ifPresent(rule -> problems.invalid(at + ".serviceAccountNamespace", namespace, rule));
      Names.dnsSubdomain(name)
          .ifPresent(rule -> problems.invalid(at + ".serviceAccountName", name, rule));
      if (!serviceAccounts.add(namespace + "/" + name)) {
        problems.invalid(
            at + ".serviceAccountName",
            name,
            "this ServiceAccount is listed more than once, but a ServiceAccount can have only one"
                + " IAM role: remove the extra entries");
      }
      checkRole(association, at, "roleARN", problems);
      if (!Trees.text(association, "targetRoleARN").isEmpty()) {
        checkRole(association, at, "targetRoleARN", problems);
      }
    }
    if (!associations.isEmpty() && !spec.path("addons").findValuesAsText("name").contains(AGENT)) {
      problems.warn(
          ("%s: Pods get no AWS credentials without the add-on %s: list the add-on in %s.addons,"
                  + " unless you install it yourself")
              .formatted(path, AGENT, specPath));
    }
  }

  private static void checkRole(
      JsonNode association, String path, String field, Problems problems) {
    String arn = Trees.text(association, field);
    if (!ROLE.matcher(arn).matches()) {
      problems.invalid(
          path + "." + field,
          arn,
          "must be the ARN of an IAM role, such as arn:aws:iam::123456789012:role/NAME");
    }
  }
}
