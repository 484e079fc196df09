package io.clusterapi.cluster.operation;

import io.clusterapi.cluster.planning.cluster.FreshnessStep;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.WatchRequestListener;
import io.clusterapi.model.core.ClusterFreshness;
import io.clusterapi.model.pinned.EndOfLifeDates;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gauges for the freshness of each cluster that this process plans. NaN stands for unknown. */
@ApplicationScoped
class FreshnessMetrics implements WatchRequestListener {
  private final MeterRegistry registry;
  private final Map<ClusterKey, Shown> shown = new HashMap<>();

  private record Values(
      String version,
      double endOfLife,
      double machine,
      boolean reportsImages,
      double image,
      double missing) {
    static Values of(ClusterFreshness facts) {
      return new Values(
          Optional.ofNullable(facts.version)
              .flatMap(EndOfLifeDates::findMinor)
              .map(minor -> EndOfLifeDates.key(facts.service, minor))
              .orElse("unknown"),
          toSeconds(facts.endOfLife),
          toSeconds(facts.oldestMachine == null ? null : facts.oldestMachine.createdAt),
          facts.imagesExist != null || facts.imageMessage != null,
          toSeconds(facts.oldestImage == null ? null : facts.oldestImage.createdAt),
          facts.imagesExist == null ? Double.NaN : (facts.imagesExist ? 0 : 1));
    }

    private static double toSeconds(String time) {
      return time == null ? Double.NaN : (double) Instant.parse(time).getEpochSecond();
    }
  }

  private record Shown(String clusterUid, Values values, List<Gauge> gauges) {}

  FreshnessMetrics(MeterRegistry registry) {
    this.registry = registry;
  }

  @Override
  public synchronized void observe(ClusterKey cluster, String uid, Map<String, Object> requests) {
    Values values =
        requests.get(FreshnessStep.METRICS) instanceof ClusterFreshness facts
            ? Values.of(facts)
            : null;
    Shown before = shown.get(cluster);
    if (before != null) {
      boolean ours = before.clusterUid().equals(uid);
      if (values == null ? !ours : ours && before.values().equals(values)) {
        return;
      }
      shown.remove(cluster).gauges().forEach(registry::remove);
    }
    if (values != null) {
      shown.put(cluster, new Shown(uid, values, register(cluster, values)));
    }
  }

  private List<Gauge> register(ClusterKey cluster, Values values) {
    Tags tags =
        Tags.of("cluster_namespace", cluster.namespace(), "cluster_name", cluster.cluster());
    List<Gauge.Builder<?>> gauges = new ArrayList<>();
    gauges.add(
        Gauge.builder("capi.cluster.end.of.life.timestamp.seconds", values::endOfLife)
            .description("End-of-life date of the lowest Kubernetes version that the cluster runs")
            .tag("version", values.version()));
    gauges.add(
        Gauge.builder("capi.cluster.oldest.machine.timestamp.seconds", values::machine)
            .description("When the cluster's oldest Machine was created"));
    if (values.reportsImages()) {
      gauges.add(
          Gauge.builder("capi.cluster.oldest.image.timestamp.seconds", values::image)
              .description("Creation time of the oldest machine image that the cluster uses"));
      gauges.add(
          Gauge.builder("capi.cluster.image.missing", values::missing)
              .description("1 if the image for one of the cluster's new Machines does not exist"));
    }
    return gauges.stream().map(gauge -> gauge.tags(tags).register(registry)).toList();
  }
}
