package io.clusterapi.cluster.fleet;

import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.waiting.Cause;
import io.clusterapi.waiting.Need;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Shows the fleet in a bounded number of series. A scrape reads only stored numbers. */
final class FleetGauges {
  /** The most clusters of one state that have a series with their name. */
  static final int MOST_NAMED = 100;

  private static final List<Need> NAMED = List.of(Need.Time, Need.Retry, Need.Repair);

  private final Fleet fleet;
  private final MultiGauge totals;
  private final MultiGauge names;
  private final MultiGauge overdue;
  private volatile Map<Cause, Integer> counts = Map.of();

  FleetGauges(Fleet fleet, MeterRegistry metrics) {
    this.fleet = fleet;
    totals =
        MultiGauge.builder("capi.clusters")
            .description("Number of clusters, by state and by what they are waiting for")
            .register(metrics);
    names =
        MultiGauge.builder("capi.cluster.waiting")
            .description(
                "1 for a waiting or failing cluster; for each state, only the clusters that have been in"
                    + " that state the longest are reported")
            .register(metrics);
    overdue =
        MultiGauge.builder("capi.cluster.overdue")
            .description(
                "1 for a cluster that has been waiting beyond its deadline; only the clusters that have been"
                    + " overdue the longest are reported")
            .register(metrics);
    Gauge.builder("capi.clusters.unread", fleet::countQueued)
        .description(
            "Number of clusters that this process has not read yet for the metric capi_clusters")
        .register(metrics);
  }

  /** Shows the present answers. Partial totals would look like lost clusters, so they wait. */
  void show() {
    counts = fleet.counts();
    if (fleet.isComplete()) {
      totals.register(
          Stream.of(Cause.values())
              .map(cause -> MultiGauge.Row.of(tags(cause), () -> counts.getOrDefault(cause, 0)))
              .toList());
    }
    names.register(
        NAMED.stream()
            .flatMap(need -> fleet.findOldest(need, MOST_NAMED).entrySet().stream())
            .map(entry -> MultiGauge.Row.of(tags(entry.getValue()).and(tags(entry.getKey())), 1))
            .toList());
    overdue.register(
        fleet.findOverdue(MOST_NAMED).entrySet().stream()
            .map(entry ->
                MultiGauge.Row.of(tags(entry.getKey()).and("cause", entry.getValue().name()), 1))
            .toList());
  }

  void hide() {
    overdue.register(List.of());
    totals.register(List.of());
    names.register(List.of());
  }

  private static Tags tags(ClusterKey cluster) {
    return Tags.of("cluster_namespace", cluster.namespace(), "cluster_name", cluster.cluster());
  }

  private static Tags tags(Cause cause) {
    String state =
        switch (cause.need()) {
          case Nothing -> "Settled";
          case Time -> "Waiting";
          case Retry -> "Trouble";
          case Release -> "Held";
          case Repair -> "Problem";
        };
    return Tags.of("state", state, "cause", cause.name());
  }
}
