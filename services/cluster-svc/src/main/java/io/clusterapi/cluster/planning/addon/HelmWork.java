package io.clusterapi.cluster.planning.addon;

import io.clusterapi.model.addons.HelmChartProxy;
import java.util.List;

/** The operations on charts, with their requests and results. None of them holds a value. */
public final class HelmWork {
  public static final String RESOLVE = "resolve-chart";
  public static final String RENDER = "render-values";
  public static final String CHANGE = "change-release";
  public static final String CHECK = "check-release";

  /**
   * The reason of a change that Helm rejects because another release owns its objects. Users see it
   * as {@code HelmInstallOrUpgradeFailed}.
   */
  public static final String COLLISION = "ObjectsOfAnotherRelease";

  private HelmWork() {}

  /** The name of a release in its workload cluster. */
  public record Place(String namespace, String name) {
    public static Place of(HelmChartProxy chart) {
      return new Place(chart.getSpec().namespace, chart.releaseName());
    }

    @Override
    public String toString() {
      return namespace + "/" + name;
    }
  }

  public record Resolve(String chart) {}

  /**
   * @param version of the chart
   * @param kubernetes the version that the control plane runs
   * @param formerKubernetes the version for which the installed values were rendered
   * @param salt keeps readers of a digest from guessing the values; null asks for a new salt
   */
  public record Render(
      String chart, String version, String kubernetes, String formerKubernetes, String salt) {}

  /**
   * @param digest stands for the chart, its place and its values
   * @param formerDigest the same with the former Kubernetes version
   */
  public record Rendered(String digest, String formerDigest, String salt) {}

  /**
   * Uninstalls the obsolete releases, then installs or upgrades. The result is the revision's
   * number. If the search finds a release, nothing changes, and the result is its name.
   *
   * @param render null for an uninstall alone
   * @param digest the only rendering that may be installed
   * @param restores the cluster's count of etcd restores
   * @param place the release to install or upgrade; null in a request that release 0.6 stored
   * @param deployed null, or the release that this chart deployed. Any other is uninstalled only if
   *     it is this chart's failed install
   * @param search null if the release's name is settled
   * @param verdict null in a request that release 0.7 or an earlier one stored
   */
  public record Change(
      String chart,
      List<Place> obsolete,
      Render render,
      String digest,
      int restores,
      Place place,
      Place deployed,
      Search search,
      Verdict verdict) {}

  /**
   * What the planner has decided about the release that a change upgrades.
   *
   * @param predecessor null, or the chart that has deployed the release and hands it over
   * @param mayReplace whether the uninstall guard lets another chart replace the deployed one
   */
  public record Verdict(String predecessor, boolean mayReplace) {}

  /**
   * Looks for a release to adopt.
   *
   * @param taken the releases of other charts
   * @param contested whether another chart could adopt the same release
   * @param generated whether a release with a generated name may be adopted
   * @param predecessor null, or the chart whose unmanaged release may be adopted
   */
  public record Search(
      List<Place> taken, boolean contested, boolean generated, String predecessor) {}

  /** Asks for the first workload that is not ready. The result is its description, or empty. */
  public record Check(Place place, boolean jobs) {}
}
