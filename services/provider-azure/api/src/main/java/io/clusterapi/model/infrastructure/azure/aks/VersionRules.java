package io.clusterapi.model.infrastructure.azure.aks;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.admission.Problems;
import io.clusterapi.model.admission.Trees;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The rules of AKS' versions, which may lack the v and the patch number. */
public final class VersionRules {
  private static final String FIELD = "spec.version";
  private static final Pattern FORM = Pattern.compile("v?1\\.(\\d{1,4})(?:\\.(\\d{1,4}))?");

  private VersionRules() {}

  static void checkControlPlane(
      ObjectNode object,
      Optional<ObjectNode> existing,
      List<EmbeddedResource> resources,
      Problems problems) {
    String version = Trees.text(object, FIELD);
    if (!version.isEmpty() && !FORM.matcher(version).matches()) {
      problems.invalid(FIELD, version, "must be an AKS version, such as v1.33.2");
      return;
    }
    for (EmbeddedResource resource : resources) {
      JsonNode embedded = resource.spec().path("kubernetesVersion");
      if (embedded.isTextual() && !embedded.asText().equals(version.replace("v", ""))) {
        problems.invalid(
            resource.field("spec.kubernetesVersion"),
            embedded,
            ("conflicts with the control plane's spec.version, which is %s: remove this field, and"
                    + " set the version only in spec.version")
                .formatted(version.isEmpty() ? "not set" : version));
      }
    }
    existing.ifPresent(old -> refuseDowngrade(version, old, problems));
  }

  /** A version that AKS has not reached can be taken back. AKS may also be ahead by itself. */
  public static void refuseDowngrade(String version, ObjectNode old, Problems problems) {
    String declared = Trees.text(old, FIELD);
    String running = Trees.text(old, "status.version");
    if (isLower(version, running) && (declared.isEmpty() || isLower(version, declared))) {
      problems.invalid(
          FIELD,
          version,
          "AKS runs %s and cannot downgrade: use that version or a higher one".formatted(running));
    }
  }

  /** A version without a patch number stands for each of its patches. */
  static boolean isLower(String version, String than) {
    Matcher one = FORM.matcher(version);
    Matcher other = FORM.matcher(than);
    if (!one.matches() || !other.matches()) {
      return false;
    }
    int part = one.group(1).equals(other.group(1)) ? 2 : 1;
    return one.group(part) != null
        && other.group(part) != null
        && Integer.parseInt(one.group(part)) < Integer.parseInt(other.group(part));
  }
}
