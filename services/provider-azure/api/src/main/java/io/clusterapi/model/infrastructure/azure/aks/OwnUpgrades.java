package io.clusterapi.model.infrastructure.azure.aks;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedKind;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Warns of the upgrades that AKS begins by itself, unless the user has given AKS a schedule. */
final class OwnUpgrades {
  private static final String WARNING =
      "%s: because the channel is %s, AKS %s automatically, ignoring any MaintenanceWindow or"
          + " RolloutPolicy; set the channel to %s, or schedule these upgrades by adding a"
          + " MaintenanceConfiguration with the azureName %s";
  private static final String OF_VERSIONS = "aksManagedAutoUpgradeSchedule";
  private static final String OF_IMAGES = "aksManagedNodeOSUpgradeSchedule";

  private OwnUpgrades() {}

  static List<String> warnings(List<EmbeddedResource> resources) {
    List<String> names = resources.stream().map(EmbeddedResource::azureName).toList();
    List<String> warnings = new ArrayList<>();
    for (EmbeddedResource cluster : resources) {
      if (cluster.kind() != EmbeddedKind.MANAGED_CLUSTER) {
        continue;
      }
      String path = cluster.field("spec.autoUpgradeProfile");
      JsonNode profile = cluster.spec().path("autoUpgradeProfile");
      String versions = profile.path("upgradeChannel").asText("none");
      if (!versions.equals("none") && !names.contains(OF_VERSIONS)) {
        warnings.add(
            WARNING.formatted(
                path + ".upgradeChannel", versions, "upgrades the cluster", "none", OF_VERSIONS));
      }
      String images = profile.path("nodeOSUpgradeChannel").asText("the default NodeImage");
      if (!Set.of("None", "Unmanaged").contains(images) && !names.contains(OF_IMAGES)) {
        warnings.add(
            WARNING.formatted(
                path + ".nodeOSUpgradeChannel", images, "replaces nodes", "None", OF_IMAGES));
      }
    }
    return warnings;
  }
}
