package io.clusterapi.rollout;

import io.clusterapi.model.addons.HelmChartProxy;
import io.clusterapi.model.operations.Protection;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Decides whether a Helm release may be uninstalled or get another chart, whatever the cause. The
 * planner, the previews and the operation all ask it.
 */
public final class UninstallGuard {
  /** The annotation of a HelmChartProxy whose releases stay installed. */
  public static final String KEEP_RELEASES = "addons.clusterapi.io/keep-releases";

  private UninstallGuard() {}

  public static boolean keepsReleases(HelmChartProxy chart) {
    return annotationsOf(chart.getMetadata()).containsKey(KEEP_RELEASES);
  }

  /**
   * Returns why the release must stay.
   *
   * @param kept whether its chart {@link #keepsReleases}
   * @param release the metadata of its HelmReleaseProxy
   */
  public static Optional<String> findHold(ObjectMeta cluster, boolean kept, ObjectMeta release) {
    if (isAllowed(release)) {
      return Optional.empty();
    }
    if (Protection.isOn(cluster.getAnnotations())) {
      return Optional.of("the Cluster has deletion protection");
    }
    return kept
        ? Optional.of("the HelmChartProxy has the annotation " + KEEP_RELEASES)
        : Optional.empty();
  }

  /** Whether the user has explicitly allowed the uninstall on this HelmReleaseProxy. */
  public static boolean isAllowed(ObjectMeta release) {
    return "true".equals(annotationsOf(release).get(Protection.ALLOW_DELETION));
  }

  private static Map<String, String> annotationsOf(ObjectMeta metadata) {
    return Objects.requireNonNullElse(metadata.getAnnotations(), Map.of());
  }
}
