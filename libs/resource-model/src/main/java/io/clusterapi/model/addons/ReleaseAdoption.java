package io.clusterapi.model.addons;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/** The annotations that let a HelmChartProxy take over a release with another name. */
public final class ReleaseAdoption {
  /** On a HelmChartProxy: the name of the HelmChartProxy whose releases it takes over. */
  public static final String REPLACES = "addons.clusterapi.io/replaces";

  /** On a HelmChartProxy or a Cluster: {@code true} adopts releases that Helm has named. */
  public static final String ADOPT_GENERATED = "addons.clusterapi.io/adopt-generated-releases";

  private ReleaseAdoption() {}

  public static Optional<String> findPredecessor(HelmChartProxy chart) {
    return find(chart, REPLACES).filter(name -> !name.equals(chart.getMetadata().getName()));
  }

  public static boolean adoptsGenerated(HasMetadata chartOrCluster) {
    return find(chartOrCluster, ADOPT_GENERATED).filter("true"::equals).isPresent();
  }

  private static Optional<String> find(HasMetadata object, String key) {
    return Optional.ofNullable(object.getMetadata().getAnnotations()).map(all -> all.get(key));
  }
}
