package io.clusterapi.controlplane.planning.addons;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import java.util.Optional;

/**
 * Writes version and component settings to the workload cluster's kubeadm-config before a Machine
 * that needs them joins. {@code kubeadm join} reads them there, not in its bootstrap data.
 */
public final class KubeadmConfigSync {
  public static final String UPDATE = "update-kubeadm-config";

  private KubeadmConfigSync() {}

  /**
   * Updates the ConfigMap. Returns the reason why a Machine may not join yet; empty when the
   * ConfigMap is up to date.
   */
  public static Optional<String> plan(ControlPlaneScope scope) {
    String version = scope.permitted().getSpec().version;
    String hash = hash(scope.permitted());
    AppliedSpec written =
        AppliedSpec.collect(UPDATE, hash, scope.memory().configMapSynced(), scope);
    scope.remember(scope.memory().withConfigMapSynced(written.hash()));
    if (written.running().isEmpty() && hash.equals(written.hash())) {
      return Optional.empty();
    }
    if (written.isDue(hash)) {
      scope
          .operation(UPDATE, hash)
          .begin(
              hash,
              request(scope),
              Note.of(
                  ControlPlaneReason.UpdatingKubeadmConfig,
                  "updating ConfigMap kube-system/kubeadm-config from the KubeadmControlPlane's spec, for Kubernetes %s",
                  version));
    }
    String action = "updating ConfigMap kubeadm-config";
    return Optional.of(written.running().map(write -> write.describe(action)).orElse(action));
  }

  /** Hash of all settings that go into kubeadm-config. */
  public static String hash(KubeadmControlPlane controlPlane) {
    return ChildNames.token(controlPlane.getSpec().version, configuration(controlPlane).toString());
  }

  private static String request(ControlPlaneScope scope) {
    KubeadmControlPlane controlPlane = scope.permitted();
    ObjectNode request = scope.request();
    request.put("version", controlPlane.getSpec().version);
    request.put("endpoint", scope.cluster().summary().endpoint());
    request.set("clusterConfiguration", configuration(controlPlane));
    return request.toString();
  }

  private static ObjectNode configuration(KubeadmControlPlane controlPlane) {
    var spec = controlPlane.getSpec().kubeadmConfigSpec;
    return spec == null || spec.clusterConfiguration == null
        ? Mapper.json().createObjectNode()
        : Mapper.valueToTree(spec.clusterConfiguration);
  }
}
