package io.clusterapi.clusterctl.generate;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.pinned.PinnedFacts;
import io.clusterapi.model.pinned.VersionWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares a generated manifest with the pinned facts. */
public final class ManifestWarnings {
  private ManifestWarnings() {}

  public static List<String> list(List<ObjectNode> objects) {
    List<String> warnings = new ArrayList<>();
    objects.stream()
        .flatMap(object -> VersionWarnings.forObject(object, Optional.empty()).stream())
        .findFirst()
        .ifPresent(warnings::add);
    String restricted = PinnedFacts.value("azure.size.released");
    if (objects.stream()
        .anyMatch(object ->
            object.findValuesAsText("vmSize").contains(restricted)
                || object.at("/spec/topology").findValuesAsText("value").contains(restricted))) {
      warnings.add(
          ("new Azure subscriptions cannot use the VM size %s; for a new cluster, set"
                  + " AZURE_CONTROL_PLANE_MACHINE_TYPE and AZURE_NODE_MACHINE_TYPE to %s")
              .formatted(restricted, PinnedFacts.value("azure.size")));
    }
    if (lacksHostAliases(objects)) {
      warnings.add(
          "kube-vip cannot start on Kubernetes v1.29 to v1.31, whose kubelet ignores hostAliases until the cloud controller manager runs; set KUBERNETES_VERSION to v1.32 or later");
    }
    return warnings;
  }

  private static boolean lacksHostAliases(List<ObjectNode> objects) {
    String text = objects.toString();
    return objects.stream()
            .flatMap(object -> Stream.of("/spec/version", "/spec/topology/version").map(object::at))
            .anyMatch(version -> version.asText().matches("v1\\.(29|30|31)\\..*"))
        && Stream.of("kube-vip", "hostAliases", "\"cloud-provider\"").allMatch(text::contains)
        && !text.contains("mountPath: /etc/hosts");
  }
}
