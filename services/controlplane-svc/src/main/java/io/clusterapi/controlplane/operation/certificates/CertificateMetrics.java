package io.clusterapi.controlplane.operation.certificates;

import io.clusterapi.controlplane.planning.certificates.CertificateReport;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.runtime.WatchRequestListener;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A gauge for the end of each certificate of each cluster. */
@ApplicationScoped
class CertificateMetrics implements WatchRequestListener {
  private final MeterRegistry registry;
  private final Map<ClusterKey, Shown> shown = new HashMap<>();

  private record Shown(String ownerUid, CertificateReport report, List<Gauge> gauges) {}

  CertificateMetrics(MeterRegistry registry) {
    this.registry = registry;
  }

  @Override
  public synchronized void observe(
      ClusterKey cluster, String ownerUid, Map<String, Object> requests) {
    Object request = requests.get(CertificateReport.WATCH);
    Shown before = shown.get(cluster);
    if (before != null) {
      if (request == null ? !before.ownerUid().equals(ownerUid) : before.report().equals(request)) {
        return;
      }
      shown.remove(cluster).gauges().forEach(registry::remove);
    }
    if (request instanceof CertificateReport report) {
      List<Gauge> gauges =
          report.ends().entrySet().stream()
              .map(end -> register(cluster, end.getKey(), end.getValue()))
              .toList();
      shown.put(cluster, new Shown(ownerUid, report, gauges));
    }
  }

  private Gauge register(ClusterKey cluster, String certificate, Instant end) {
    return Gauge.builder("capi.certificate.end.timestamp.seconds", end::getEpochSecond)
        .description("When a certificate of the cluster expires")
        .tags(
            "cluster_namespace",
            cluster.namespace(),
            "cluster_name",
            cluster.cluster(),
            "certificate",
            certificate)
        .register(registry);
  }
}
