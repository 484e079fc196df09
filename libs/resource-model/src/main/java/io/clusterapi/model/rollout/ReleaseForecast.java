package io.clusterapi.model.rollout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.addons.HelmChartProxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Says which releases of one cluster an edit of its labels or of the charts would change. */
public final class ReleaseForecast {
  private ReleaseForecast() {}

  /** One sentence for each release, uninstalls first. No sentence quotes a value. */
  public static List<String> between(
      Optional<? extends JsonNode> cluster,
      List<ObjectNode> charts,
      Optional<? extends JsonNode> nextCluster,
      List<ObjectNode> nextCharts) {
    Map<String, HelmChartProxy> before = select(cluster, charts);
    Map<String, HelmChartProxy> after = select(nextCluster, nextCharts);
    List<String> effects = new ArrayList<>();
    before.forEach(
        (release, chart) -> {
          if (!after.containsKey(release) && !isOnce(chart)) {
            effects.add(describe("uninstalls", release, chart));
          }
        });
    after.forEach(
        (release, chart) -> {
          if (!before.containsKey(release)) {
            effects.add(describe("installs", release, chart));
          } else if (!isOnce(chart) && !contentOf(chart).equals(contentOf(before.get(release)))) {
            effects.add(describe("upgrades", release, chart));
          }
        });
    return effects;
  }

  private static Map<String, HelmChartProxy> select(
      Optional<? extends JsonNode> cluster, List<ObjectNode> charts) {
    Map<String, HelmChartProxy> byRelease = new TreeMap<>();
    for (ObjectNode object : charts) {
      HelmChartProxy chart = Mapper.fromTree(object, HelmChartProxy.class);
      if (cluster.isPresent()
          && !chart.isMarkedForDeletion()
          && LabelSelectors.selects(chart.getSpec().clusterSelector, cluster.get())) {
        byRelease.putIfAbsent(chart.getSpec().namespace + "/" + chart.releaseName(), chart);
      }
    }
    return byRelease;
  }

  private static boolean isOnce(HelmChartProxy chart) {
    return "InstallOnce".equals(chart.getSpec().reconcileStrategy);
  }

  private static JsonNode contentOf(HelmChartProxy chart) {
    return Mapper.valueToTree(chart.getSpec())
        .retain("repoURL", "chartName", "version", "valuesTemplate", "valuesFrom");
  }

  private static String describe(String verb, String release, HelmChartProxy chart) {
    return "Helm %s release %s of HelmChartProxy %s."
        .formatted(verb, release, chart.getMetadata().getName());
  }
}
