package io.clusterapi.model.infrastructure.aws.descriptor;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.NotCreated;
import io.clusterapi.model.admission.ChangedPaths;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Rules;
import io.clusterapi.model.admission.Trees;
import java.util.List;
import java.util.Optional;

/** Upstream's webhook for AWSFargateProfile, and what EKS demands of its selectors. */
final class AWSFargateProfileRules implements Rules {
  private static final String NAME = "spec.profileName";
  private static final int LONGEST_NAME = 99;

  @Override
  public void refuseUnsupported(ObjectNode object, Problems problems) {
    EksMemberRules.refuseRoleSettings(object, problems);
    EksMemberRules.refuse(
        object,
        List.of("spec.roleAdditionalPolicies"),
        "this field is not supported; create the IAM role yourself and set roleName",
        problems);
  }

  @Override
  public void applyDefaults(ObjectNode object, Optional<ObjectNode> existing) {
    EksMemberRules.defaultName(object, existing, NAME, LONGEST_NAME);
    String cluster = Trees.text(object, "spec.clusterName");
    ObjectNode labels = Trees.objectAt(object, "metadata.labels");
    if (labels != null && !cluster.isEmpty()) {
      labels.put("cluster.x-k8s.io/cluster-name", cluster);
    }
  }

  @Override
  public void validate(ObjectNode object, Optional<ObjectNode> existing, Problems problems) {
    EksMemberRules.checkName(object, NAME, problems);
    AWSFieldRules.tags(object.at("/spec/additionalTags"), "spec.additionalTags", problems);
    JsonNode selectors = object.at("/spec/selectors");
    if (selectors.isEmpty()) {
      problems.required("spec.selectors", "EKS needs at least one selector");
    }
    for (int i = 0; i < selectors.size(); i++) {
      if (selectors.path(i).path("namespace").asText("").isEmpty()) {
        problems.required(
            "spec.selectors[" + i + "].namespace", "EKS needs a namespace in each selector");
      }
    }
    existing.ifPresent(old -> ChangedPaths.refuse(object, old, "spec.clusterName", problems));
    existing
        .filter(NotCreated::mayHaveAny)
        .ifPresent(old ->
            List.of("profileName", "subnetIDs", "roleName", "selectors")
                .forEach(field -> ChangedPaths.refuse(object, old, "spec." + field, problems)));
  }
}
