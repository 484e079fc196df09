package io.clusterapi.controlplane.operation.snapshot;

import io.clusterapi.controlplane.planning.snapshot.SnapshotHealth;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.WatchRequestListener;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Gauges for each cluster that has a snapshot or a schedule. */
@ApplicationScoped
class SnapshotMetrics implements WatchRequestListener {
  private final MeterRegistry registry;
  private final Clock clock;
  private final Map<ClusterKey, Shown> shown = new HashMap<>();

  private record Shown(
      String ownerUid, AtomicReference<SnapshotHealth> health, List<Gauge> gauges) {}

  SnapshotMetrics(MeterRegistry registry, Clock clock) {
    this.registry = registry;
    this.clock = clock;
  }

  @Override
  public synchronized void observe(
      ClusterKey cluster, String ownerUid, Map<String, Object> requests) {
    Shown before = shown.get(cluster);
    if (requests.get(SnapshotHealth.WATCH) instanceof SnapshotHealth health) {
      AtomicReference<SnapshotHealth> current =
          before == null ? new AtomicReference<>() : before.health();
      current.set(health);
      shown.put(
          cluster,
          new Shown(
              ownerUid,
              current,
              before == null ? register(cluster, current::get) : before.gauges()));
    } else if (before != null && before.ownerUid().equals(ownerUid)) {
      shown.remove(cluster).gauges().forEach(registry::remove);
    }
  }

  private List<Gauge> register(ClusterKey cluster, Supplier<SnapshotHealth> health) {
    return Stream.of(
            Gauge.builder("capi.etcd.snapshot.age.seconds", () -> age(health.get()))
                .description("Age of the cluster's newest verified snapshot; NaN if there is none"),
            Gauge.builder("capi.etcd.snapshot.late", () -> health.get().late() ? 1 : 0)
                .description("1 while a schedule's snapshot is overdue"),
            Gauge.builder("capi.etcd.snapshot.failed", () -> health.get().failed() ? 1 : 0)
                .description(
                    "1 if the cluster's most recent snapshot failed, or if the most recent snapshot of any"
                        + " of its EtcdSnapshotSchedules failed"))
        .map(gauge ->
            gauge
                .tags("cluster_namespace", cluster.namespace(), "cluster_name", cluster.cluster())
                .register(registry))
        .toList();
  }

  private double age(SnapshotHealth health) {
    return health
        .newest()
        .map(at -> (double) Duration.between(at, clock.instant()).toSeconds())
        .orElse(Double.NaN);
  }
}
