package io.clusterapi.controlplane.planning.addons;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.Labels;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.machines.ControlPlaneScope;
import io.clusterapi.model.bootstrap.ClusterConfiguration;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import java.util.Optional;

/**
 * Updates CoreDNS to the version that belongs to the control plane's version, or to the user's tag.
 * {@code kubeadm join} does not update it, so this runs after the last Machine is replaced.
 */
public final class CoreDnsSync {
  public static final String UPDATE = "update-coredns";

  private CoreDnsSync() {}

  public static void plan(ControlPlaneScope scope) {
    KubeadmControlPlane controlPlane = scope.object();
    boolean skipped =
        Metadata.annotations(controlPlane).containsKey(Labels.SKIP_COREDNS)
            || (isSkippedByKubeadm(controlPlane) && text(controlPlane, CoreDnsSync::tag).isEmpty());
    String hash = hash(controlPlane);
    AppliedSpec written =
        AppliedSpec.collect(UPDATE, skipped ? "" : hash, scope.memory().coreDnsSynced(), scope);
    boolean settled = skipped || written.isSettled(hash);
    String repositories =
        text(controlPlane, configuration -> configuration.imageRepository)
            + text(controlPlane, CoreDnsSync::repository);
    boolean resetsRepository =
        ImageOverride.COREDNS_REPOSITORY.trackRemoval(repositories, settled, scope);
    boolean resetsTag =
        ImageOverride.COREDNS_TAG.trackRemoval(
            text(controlPlane, CoreDnsSync::tag), settled, scope);
    if (!skipped && written.isDue(hash)) {
      scope
          .operation(UPDATE, hash)
          .begin(
              hash,
              request(scope, resetsRepository, resetsTag),
              Note.of(
                  ControlPlaneReason.UpdatingCoreDns,
                  "updating Deployment kube-system/coredns for the control plane's version %s",
                  controlPlane.getSpec().version));
    }
    scope.remember(scope.memory().withCoreDnsSynced(written.hash()));
    scope.reportAddOn("CoreDNS", skipped || hash.equals(written.hash()), written.problem());
  }

  private static boolean isSkippedByKubeadm(KubeadmControlPlane controlPlane) {
    return Optional.ofNullable(controlPlane.getSpec().kubeadmConfigSpec)
        .map(spec -> spec.initConfiguration)
        .map(init -> init.skipPhases)
        .filter(phases -> phases.contains("addon") || phases.contains("addon/coredns"))
        .isPresent();
  }

  /** Hash of all settings that decide the image. */
  public static String hash(KubeadmControlPlane controlPlane) {
    return ChildNames.token(
        controlPlane.getSpec().version,
        text(controlPlane, configuration -> configuration.imageRepository),
        text(controlPlane, CoreDnsSync::repository),
        text(controlPlane, CoreDnsSync::tag));
  }

  private static String request(
      ControlPlaneScope scope, boolean resetsRepository, boolean resetsTag) {
    KubeadmControlPlane controlPlane = scope.object();
    ObjectNode request = scope.request();
    request.put("version", controlPlane.getSpec().version);
    request.put(
        "imageRepository",
        resetsRepository
            ? ImageOverride.KUBEADM_REPOSITORY
            : text(controlPlane, configuration -> configuration.imageRepository));
    request.put("resetsTag", resetsTag);
    request.put("dnsImageRepository", text(controlPlane, CoreDnsSync::repository));
    request.put("dnsImageTag", text(controlPlane, CoreDnsSync::tag));
    return request.toString();
  }

  private static String repository(ClusterConfiguration configuration) {
    return configuration.dns == null ? null : configuration.dns.imageRepository;
  }

  private static String tag(ClusterConfiguration configuration) {
    return configuration.dns == null ? null : configuration.dns.imageTag;
  }

  private static String text(
      KubeadmControlPlane controlPlane,
      java.util.function.Function<ClusterConfiguration, String> field) {
    return Optional.ofNullable(controlPlane.getSpec().kubeadmConfigSpec)
        .map(spec -> spec.clusterConfiguration)
        .map(field)
        .orElse("");
  }
}
