package io.clusterapi.cluster.planning.addon;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Obstacles;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.LabelSelectors;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.UsedObject;
import io.clusterapi.model.UsedSecrets;
import io.clusterapi.model.addons.HelmChartProxy;
import io.clusterapi.model.addons.HelmReleaseProxy;
import io.clusterapi.model.addons.HelmReleaseProxySpec;
import io.clusterapi.model.addons.ReleaseAdoption;
import io.clusterapi.model.conversion.Durations;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.rollout.UninstallGuard;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A HelmChartProxy as one cluster reads it. The progress of other clusters does not change it.
 *
 * @param revision changes with the spec
 * @param version null until it is resolved
 * @param anyName whether it may adopt a release of another name
 * @param predecessor null, or the chart that it names as the one that it replaces
 * @param kept whether its releases stay installed
 * @param age sorts older objects first
 */
record ChartView(
    String name,
    String revision,
    long generation,
    JsonNode spec,
    HelmWork.Place place,
    boolean anyName,
    String predecessor,
    boolean adoptsGenerated,
    String version,
    List<String> secrets,
    boolean selects,
    boolean deleted,
    boolean kept,
    boolean paused,
    String age) {

  /** The charts that select the Cluster or have a release in it, by name. */
  static Map<String, ChartView> read(Cluster cluster, ClusterSnapshot snapshot) {
    Map<String, String> labels =
        Map.copyOf(Objects.requireNonNullElse(cluster.getMetadata().getLabels(), Map.of()));
    List<String> released =
        snapshot.all(HelmReleaseProxy.class).stream().map(ChartView::nameIn).toList();
    return snapshot.sharedAnswer(
        HelmChartProxy.class,
        Set.of(snapshot.namespace()),
        charts -> {
          Map<String, ChartView> views = new TreeMap<>();
          for (HelmChartProxy chart : charts) {
            boolean selects = LabelSelectors.matches(chart.getSpec().clusterSelector, labels);
            if (selects || released.contains(chart.getMetadata().getName())) {
              views.put(chart.getMetadata().getName(), of(chart, selects));
            }
          }
          return views;
        });
  }

  static String nameIn(HelmReleaseProxy release) {
    return release.getMetadata().getLabels().getOrDefault(HelmReleaseProxy.CHART_LABEL, "");
  }

  private static ChartView of(HelmChartProxy chart, boolean selects) {
    ObjectMeta own = chart.getMetadata();
    ObjectNode tree =
        Mapper.json().createObjectNode().set("spec", Mapper.valueToTree(chart.getSpec()));
    tree.putObject("metadata").put("namespace", own.getNamespace());
    return new ChartView(
        own.getName(),
        own.getUid() + "/" + own.getGeneration(),
        own.getGeneration(),
        tree.get("spec"),
        HelmWork.Place.of(chart),
        chart.acceptsAnyReleaseName(),
        ReleaseAdoption.findPredecessor(chart).orElse(null),
        ReleaseAdoption.adoptsGenerated(chart),
        HelmChartController.findVersion(chart).orElse(null),
        UsedSecrets.find(Kinds.of(HelmChartProxy.class), tree, "").stream()
            .map(UsedObject::name)
            .toList(),
        selects,
        chart.isMarkedForDeletion(),
        UninstallGuard.keepsReleases(chart),
        Obstacles.isPaused(chart, Optional.empty()),
        own.getCreationTimestamp() + own.getName());
  }

  boolean isWanted() {
    return selects && !deleted;
  }

  String chartName() {
    return HelmChartProxy.baseName(spec.path("chartName").asText());
  }

  boolean replaces(ChartView other) {
    return other.name().equals(predecessor);
  }

  boolean hasValuesOf(ChartView other) {
    return spec.path("valuesTemplate").equals(other.spec.path("valuesTemplate"))
        && spec.path("valuesFrom").equals(other.spec.path("valuesFrom"));
  }

  boolean isOnce() {
    return spec.path("reconcileStrategy").asText().equals("InstallOnce");
  }

  boolean has(String option) {
    return spec.path("options").path(option).asBoolean();
  }

  Duration timeout() {
    return Duration.ofSeconds(Durations.parse(spec.at("/options/timeout").asText()).orElse(0));
  }

  /** Operations of one lane share a few places, so a bad chart leaves room for the others. */
  String lane(String namespace) {
    return ChildNames.suffix(
        8, namespace, spec.path("repoURL").asText(), spec.path("chartName").asText());
  }

  HelmReleaseProxySpec describeFor(ClusterSnapshot snapshot, HelmWork.Place actual) {
    HelmReleaseProxySpec shown = new HelmReleaseProxySpec();
    shown.clusterRef =
        HelmReleaseProxySpec.ClusterName.of(snapshot.namespace(), snapshot.cluster());
    shown.repoURL = spec.path("repoURL").asText();
    shown.chartName = spec.path("chartName").asText();
    shown.reconcileStrategy = spec.path("reconcileStrategy").textValue();
    shown.version = version;
    shown.releaseName = actual.name();
    shown.namespace = actual.namespace();
    return shown;
  }
}
