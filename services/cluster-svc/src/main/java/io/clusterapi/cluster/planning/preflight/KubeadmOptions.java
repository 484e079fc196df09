package io.clusterapi.cluster.planning.preflight;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.model.admission.kubeadm.RemovedOptions;
import io.clusterapi.model.operations.UpgradeFinding;
import io.clusterapi.model.operations.UpgradeRisk;
import java.util.List;

/** Reports the flags and feature gates that the new version of a group of Machines lacks. */
public final class KubeadmOptions {
  private KubeadmOptions() {}

  /**
   * @param config a KubeadmControlPlane, KubeadmConfigTemplate or KubeadmConfig
   */
  public static List<UpgradeFinding> judge(JsonNode config, String version) {
    String kind = config.path("kind").asText();
    String path =
        switch (kind) {
          case "KubeadmControlPlane" -> "spec.kubeadmConfigSpec";
          case "KubeadmConfigTemplate" -> "spec.template.spec";
          default -> "spec";
        };
    String prefix = "%s %s, %s.".formatted(kind, config.at("/metadata/name").asText(), path);
    return RemovedOptions.find(config.at("/" + path.replace('.', '/')), version).stream()
        .filter(use -> kind.equals("KubeadmControlPlane") || use.isOfJoiningKubelet())
        .map(use -> describe(prefix + use.field(), use))
        .toList();
  }

  private static UpgradeFinding describe(String object, RemovedOptions.Use use) {
    String found = "It uses %s, but %s".formatted(use.name(), use.reason());
    return use.onlyInit()
        ? UpgradeRisk.APIS.warning(
            object,
            found,
            "Remove the unsupported option from the kubeadm configuration; otherwise restoring an"
                + " etcd snapshot will fail")
        : UpgradeRisk.APIS.failed(
            object,
            found,
            "Remove the unsupported option from the kubeadm configuration; otherwise new Machines"
                + " cannot join the cluster");
  }
}
