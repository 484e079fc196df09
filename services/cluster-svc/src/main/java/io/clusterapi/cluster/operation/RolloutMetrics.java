package io.clusterapi.cluster.operation;

import io.clusterapi.cluster.planning.rollout.RolloutPolicyController;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.WatchRequestListener;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.operations.RolloutPolicyStatus;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/** Gauges for each RolloutPolicy that this process plans. */
@ApplicationScoped
class RolloutMetrics implements WatchRequestListener {
  private final MeterRegistry registry;
  private final Map<Series, Shown> shown = new ConcurrentHashMap<>();

  private record Series(String name, String description, Tags tags) {}

  private record Shown(String policyUid, int value) {}

  RolloutMetrics(MeterRegistry registry) {
    this.registry = registry;
  }

  @Override
  public synchronized void observe(ClusterKey key, String uid, Map<String, Object> requests) {
    if (!key.isShared()) {
      return;
    }
    Map<Series, Integer> values =
        requests.get(RolloutPolicyController.METRICS) instanceof RolloutPolicy policy
            ? measure(policy)
            : Map.of();
    values.forEach((series, value) -> {
      if (shown.put(series, new Shown(uid, value)) == null) {
        Gauge.builder(series.name(), () -> shown.getOrDefault(series, new Shown(uid, 0)).value())
            .description(series.description())
            .tags(series.tags())
            .register(registry);
      }
    });
    shown.forEach((series, last) -> {
      if (last.policyUid().equals(uid) && !values.containsKey(series)) {
        registry.find(series.name()).tags(series.tags()).meters().forEach(registry::remove);
        shown.remove(series);
      }
    });
  }

  private static Map<Series, Integer> measure(RolloutPolicy policy) {
    RolloutPolicyStatus status = policy.getStatus();
    Tags tags =
        Tags.of(
            "policy_namespace",
            policy.getMetadata().getNamespace(),
            "policy_name",
            policy.getMetadata().getName());
    Map<Series, Integer> values = new HashMap<>();
    values.put(
        new Series("capi.rollout.stalled", "1 while a rollout needs manual intervention", tags),
        Progress.of(status).isStalled() ? 1 : 0);
    for (RolloutPolicyStatus.Stage stage :
        Objects.requireNonNullElse(status.stages, List.<RolloutPolicyStatus.Stage>of())) {
      BiConsumer<String, Integer> count =
          (state, clusters) ->
              values.put(
                  new Series(
                      "capi.rollout.clusters",
                      "Number of Clusters in a rollout stage, by state",
                      tags.and("stage", String.valueOf(stage.name), "state", state)),
                  Objects.requireNonNullElse(clusters, 0));
      count.accept("up_to_date", stage.upToDate);
      count.accept("held", stage.held);
      count.accept("rolling", stage.rolling);
      count.accept("failed", stage.failed);
      count.accept("skipped", stage.skipped);
    }
    return values;
  }
}
