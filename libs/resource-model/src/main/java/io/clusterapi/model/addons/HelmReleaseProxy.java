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

/** Shows the release of one HelmChartProxy in one workload cluster. */
@Group(Groups.ADDONS)
@Version(Groups.V1ALPHA1)
@Kind("HelmReleaseProxy")
@Plural("helmreleaseproxies")
@Singular("helmreleaseproxy")
@ShortNames("hrp")
@Categories(Groups.CATEGORY)
public class HelmReleaseProxy extends CustomResource<HelmReleaseProxySpec, HelmReleaseProxyStatus>
    implements Namespaced {
  /** The label that names its HelmChartProxy. */
  public static final String CHART_LABEL =
      "helmreleaseproxy.addons.cluster.x-k8s.io/helmchartproxy-name";

  /** Keeps an absent spec absent. A new empty one would be returned to clients as if declared. */
  @Override
  protected HelmReleaseProxySpec initSpec() {
    return null;
  }

  @Override
  protected HelmReleaseProxyStatus initStatus() {
    return null;
  }
}
