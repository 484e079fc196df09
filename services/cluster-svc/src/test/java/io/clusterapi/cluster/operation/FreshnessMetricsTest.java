package io.clusterapi.cluster.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.cluster.planning.cluster.FreshnessStep;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.model.core.ClusterFreshness;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FreshnessMetricsTest {
  private static final ClusterKey SHOP = new ClusterKey("retail", "shop");
  private static final String END = "capi.cluster.end.of.life.timestamp.seconds";
  private static final String MISSING = "capi.cluster.image.missing";

  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final FreshnessMetrics metrics = new FreshnessMetrics(registry);
  private final ClusterFreshness facts = new ClusterFreshness();

  @Test
  void anUpgradeReplacesTheSeriesOfTheVersion() {
    facts.version = "v1.35.7";
    facts.endOfLife = "1970-01-01T00:01:00Z";
    observe();
    assertThat(registry.get(END).tag("version", "1.35").gauge().value()).isEqualTo(60);

    facts.version = "v1.60.0";
    facts.endOfLife = null;
    observe();
    assertThat(registry.get(END).gauges())
        .singleElement()
        .satisfies(gauge -> assertThat(gauge.value()).isNaN());
  }

  @Test
  void anImageCountsAsPresentOnlyIfItsProviderSaysSo() {
    observe();
    assertThat(registry.find(MISSING).gauge()).isNull();

    facts.imageMessage = "The read is denied.";
    observe();
    assertThat(registry.get(MISSING).gauge().value()).isNaN();

    facts.imagesExist = false;
    observe();
    assertThat(registry.get(MISSING).gauge().value()).isEqualTo(1);
  }

  @Test
  void theSeriesEndWithTheClusterAndNotWithItsOtherObjects() {
    observe();
    metrics.observe(SHOP, "another", Map.of());
    assertThat(registry.getMeters()).isNotEmpty();

    metrics.observe(SHOP, "uid", Map.of());
    assertThat(registry.getMeters()).isEmpty();
  }

  private void observe() {
    metrics.observe(SHOP, "uid", Map.of(FreshnessStep.METRICS, facts));
  }
}
