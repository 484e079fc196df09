package io.clusterapi.rollout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.addons.HelmChartProxy;
import io.clusterapi.model.addons.HelmReleaseProxy;
import io.clusterapi.model.addons.ReleaseAdoption;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Says which releases of one cluster an edit of its labels or of the charts would change. */
public final class ReleaseForecast {
  private ReleaseForecast() {}

  /**
   * One sentence for each release, uninstalls first. No sentence quotes a value.
   *
   * @param releases the cluster's HelmReleaseProxies, which show the names of adopted releases
   */
  public static List<String> between(
      Optional<? extends JsonNode> cluster,
      List<ObjectNode> charts,
      Optional<? extends JsonNode> nextCluster,
      List<ObjectNode> nextCharts,
      List<ObjectNode> releases) {
    Map<String, JsonNode> proxies = new TreeMap<>();
    releases.forEach(release ->
        proxies.put(
            release.at("/metadata/labels").path(HelmReleaseProxy.CHART_LABEL).asText(), release));
    Map<String, JsonNode> adopting = new TreeMap<>(proxies);
    read(charts)
        .filter(chart -> !chart.acceptsAnyReleaseName())
        .forEach(chart -> adopting.remove(nameOf(chart)));
    Map<String, HelmChartProxy> before = select(cluster, charts, adopting, proxies);
    Map<String, HelmChartProxy> after = select(nextCluster, nextCharts, adopting, proxies);
    List<HelmChartProxy> successors =
        read(nextCharts)
            .filter(chart -> isWanted(chart, nextCluster))
            .filter(chart -> ReleaseAdoption.findPredecessor(chart).isPresent())
            .toList();
    successors.forEach(successor -> handOverByName(successor, before, after));
    handOver(before, after);
    List<String> effects = new ArrayList<>();
    before.forEach((release, chart) -> {
      HelmChartProxy next = after.get(release);
      if (isOnce(chart) || (next != null && chartOf(next).equals(chartOf(chart)))) {
        return;
      }
      Predicate<HelmChartProxy> same = other -> nameOf(other).equals(nameOf(chart));
      ObjectMeta proxy = metadataOf(Optional.ofNullable(proxies.get(nameOf(chart))));
      Optional<String> hold =
          UninstallGuard.findHold(
                  metadataOf(nextCluster),
                  UninstallGuard.keepsReleases(
                      read(nextCharts).filter(same).findFirst().orElse(chart)),
                  proxy)
              .or(() ->
                  successors.stream()
                      .filter(_ -> next == null && !UninstallGuard.isAllowed(proxy))
                      .filter(successor -> replaces(successor, chart))
                      .findFirst()
                      .map(successor ->
                          "HelmChartProxy "
                              + nameOf(successor)
                              + " is expected to take over the release"));
      if (hold.isPresent()) {
        after.values().removeIf(same);
        after.remove(release);
        effects.add(
            "Release %s of HelmChartProxy %s stays installed, because %s."
                .formatted(release, nameOf(chart), hold.get()));
      } else if (next == null) {
        effects.add(describe("uninstalls", release, chart));
      } else if (!isOnce(next)) {
        after.remove(release);
        effects.add(
            ("Helm replaces chart %1$s with chart %2$s in release %3$s of HelmChartProxy %4$s,"
                    + " which deletes the objects of %1$s.")
                .formatted(chartOf(chart), chartOf(next), release, nameOf(chart)));
      }
    });
    after.forEach((release, chart) -> {
      if (!before.containsKey(release)) {
        effects.add(describe("installs", release, chart));
      } else if (!isOnce(chart) && !contentOf(chart).equals(contentOf(before.get(release)))) {
        effects.add(describe("upgrades", release, chart));
      }
    });
    return effects;
  }

  private static boolean isWanted(HelmChartProxy chart, Optional<? extends JsonNode> cluster) {
    return cluster.isPresent()
        && !chart.isMarkedForDeletion()
        && LabelSelectors.selects(chart.getSpec().clusterSelector, cluster.get());
  }

  private static boolean replaces(HelmChartProxy successor, HelmChartProxy chart) {
    return ReleaseAdoption.findPredecessor(successor).equals(Optional.of(nameOf(chart)));
  }

  /** A new successor installs no release of its own while its predecessor has one. */
  private static void handOverByName(
      HelmChartProxy successor,
      Map<String, HelmChartProxy> before,
      Map<String, HelmChartProxy> after) {
    Predicate<HelmChartProxy> same = other -> nameOf(other).equals(nameOf(successor));
    if (before.values().stream().anyMatch(same)) {
      return;
    }
    before.forEach((release, chart) -> {
      if (replaces(successor, chart)) {
        after.values().removeIf(same);
        String namespace = successor.getSpec().namespace;
        if (successor.acceptsAnyReleaseName()
            ? namespace.equals(chart.getSpec().namespace)
            : release.equals(namespace + "/" + successor.releaseName())) {
          after.putIfAbsent(release, successor);
        }
      }
    });
  }

  /** Of two charts with the same release, the one that has deployed it keeps it. */
  private static Map<String, HelmChartProxy> select(
      Optional<? extends JsonNode> cluster,
      List<ObjectNode> charts,
      Map<String, JsonNode> adopting,
      Map<String, JsonNode> proxies) {
    Comparator<HelmChartProxy> deployedFirst =
        Comparator.comparing(chart ->
            !proxies.containsKey(nameOf(chart))
                || !proxies.get(nameOf(chart)).path("status").has("revision"));
    Map<String, HelmChartProxy> byRelease = new TreeMap<>();
    for (HelmChartProxy chart : read(charts).sorted(deployedFirst).toList()) {
      if (isWanted(chart, cluster)) {
        String namespace = chart.getSpec().namespace;
        String name =
            Optional.ofNullable(adopting.get(nameOf(chart)))
                .filter(proxy ->
                    chart.acceptsAnyReleaseName()
                        && proxy.at("/spec/namespace").asText().equals(namespace))
                .map(proxy -> proxy.at("/spec/releaseName").textValue())
                .orElse(chart.releaseName());
        byRelease.putIfAbsent(namespace + "/" + name, chart);
      }
    }
    return byRelease;
  }

  /** Gives a successor the release of its predecessor, unless there are several of either. */
  private static void handOver(
      Map<String, HelmChartProxy> before, Map<String, HelmChartProxy> after) {
    for (HelmChartProxy chart : before.values()) {
      List<String> leaving = findUnmatched(chart, before, after);
      List<String> arriving = findUnmatched(chart, after, before);
      if (leaving.size() == 1
          && arriving.size() == 1
          && after.get(arriving.getFirst()).acceptsAnyReleaseName()
          && ReleaseAdoption.findPredecessor(after.get(arriving.getFirst())).isEmpty()) {
        after.put(leaving.getFirst(), after.remove(arriving.getFirst()));
      }
    }
  }

  /**
   * The releases with this chart and namespace of which the other side has neither the name nor the
   * HelmChartProxy.
   */
  private static List<String> findUnmatched(
      HelmChartProxy like, Map<String, HelmChartProxy> side, Map<String, HelmChartProxy> other) {
    List<String> remaining = other.values().stream().map(ReleaseForecast::nameOf).toList();
    return side.keySet().stream()
        .filter(release ->
            !other.containsKey(release) && !remaining.contains(nameOf(side.get(release))))
        .filter(release -> namespacedChart(side.get(release)).equals(namespacedChart(like)))
        .toList();
  }

  private static String namespacedChart(HelmChartProxy chart) {
    return chart.getSpec().namespace + "/" + chartOf(chart);
  }

  private static String chartOf(HelmChartProxy chart) {
    return HelmChartProxy.baseName(chart.getSpec().chartName);
  }

  private static Stream<HelmChartProxy> read(List<ObjectNode> charts) {
    return charts.stream().map(chart -> Mapper.fromTree(chart, HelmChartProxy.class));
  }

  private static String nameOf(HelmChartProxy chart) {
    return chart.getMetadata().getName();
  }

  private static ObjectMeta metadataOf(Optional<? extends JsonNode> object) {
    return object
        .map(found -> Mapper.value(found.path("metadata"), ObjectMeta.class))
        .orElseGet(ObjectMeta::new);
  }

  private static boolean isOnce(HelmChartProxy chart) {
    return "InstallOnce".equals(chart.getSpec().reconcileStrategy);
  }

  private static JsonNode contentOf(HelmChartProxy chart) {
    return Mapper.valueToTree(chart.getSpec())
        .retain("repoURL", "chartName", "version", "valuesTemplate", "valuesFrom")
        .put("proxy", nameOf(chart));
  }

  private static String describe(String verb, String release, HelmChartProxy chart) {
    return "Helm %s release %s of HelmChartProxy %s.".formatted(verb, release, nameOf(chart));
  }
}
