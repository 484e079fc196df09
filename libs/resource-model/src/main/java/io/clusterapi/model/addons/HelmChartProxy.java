package io.clusterapi.model.addons;

import io.clusterapi.model.Groups;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Categories;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;

/** Installs a Helm chart in every workload cluster that its selector matches. */
@Group(Groups.ADDONS)
@Version(Groups.V1ALPHA1)
@Kind("HelmChartProxy")
@Plural("helmchartproxies")
@Singular("helmchartproxy")
@ShortNames("hcp")
@Categories(Groups.CATEGORY)
public class HelmChartProxy extends CustomResource<HelmChartProxySpec, HelmChartProxyStatus>
    implements Namespaced {

  /** Keeps an absent spec absent. A new empty one would be returned to clients as if declared. */
  @Override
  protected HelmChartProxySpec initSpec() {
    return null;
  }

  @Override
  protected HelmChartProxyStatus initStatus() {
    return null;
  }

  /** Whether the kind is this one or HelmReleaseProxy. Upstream's add-on provider has both too. */
  public static boolean isHelmKind(String kind) {
    return kind.equals("HelmChartProxy") || kind.equals("HelmReleaseProxy");
  }

  /** The name of the release in each cluster, unless it adopts another. */
  public String releaseName() {
    return acceptsAnyReleaseName() ? getMetadata().getName() : getSpec().releaseName;
  }

  /** Without {@code spec.releaseName}, it may adopt a release of another name. */
  public boolean acceptsAnyReleaseName() {
    return getSpec().releaseName == null || getSpec().releaseName.isEmpty();
  }

  /** The name of a chart without its path in a registry. */
  public static String baseName(String chartName) {
    return chartName.substring(chartName.lastIndexOf('/') + 1);
  }
}
