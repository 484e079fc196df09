package io.clusterapi.controlplane.planning.addons;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import java.util.Optional;

/**
 * Updates kube-proxy to the control plane's version, which {@code kubeadm join} does not do.
 * kube-proxy may not be newer than any API server, so this runs after the last Machine is replaced.
 */
public final class KubeProxySync {
  public static final String UPDATE = "update-kube-proxy";

  private KubeProxySync() {}

  public static void plan(ControlPlaneScope scope) {
    KubeadmControlPlane controlPlane = scope.object();
    boolean skipped = Metadata.annotations(controlPlane).containsKey(Labels.SKIP_KUBE_PROXY);
    String hash = hash(controlPlane);
    // If kube-proxy is skipped, no hash is wanted, so a retrying update is given up.
    AppliedSpec written =
        AppliedSpec.collect(UPDATE, skipped ? "" : hash, scope.memory().kubeProxySynced(), scope);
    String declared = imageRepository(controlPlane);
    boolean removed =
        ImageOverride.KUBE_PROXY_REPOSITORY.trackRemoval(
            declared, skipped || written.isSettled(hash), scope);
    if (!skipped && written.isDue(hash)) {
      scope
          .operation(UPDATE, hash)
          .begin(
              hash,
              request(scope, removed ? ImageOverride.KUBEADM_REPOSITORY : declared),
              Note.of(
                  ControlPlaneReason.UpdatingKubeProxy,
                  "updating DaemonSet kube-system/kube-proxy to the control plane's version %s",
                  controlPlane.getSpec().version));
    }
    scope.remember(scope.memory().withKubeProxySynced(written.hash()));
    scope.reportAddOn("kube-proxy", skipped || hash.equals(written.hash()), written.problem());
  }

  /** Hash of all settings that decide the image. */
  public static String hash(KubeadmControlPlane controlPlane) {
    return ChildNames.token(controlPlane.getSpec().version, imageRepository(controlPlane));
  }

  private static String request(ControlPlaneScope scope, String repository) {
    KubeadmControlPlane controlPlane = scope.object();
    ObjectNode request = scope.request();
    request.put("version", controlPlane.getSpec().version);
    request.put("imageRepository", repository);
    return request.toString();
  }

  private static String imageRepository(KubeadmControlPlane controlPlane) {
    return Optional.ofNullable(controlPlane.getSpec().kubeadmConfigSpec)
        .map(spec -> spec.clusterConfiguration)
        .map(configuration -> configuration.imageRepository)
        .orElse("");
  }
}
