package io.clusterapi.cluster.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.waiting.Cause;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FleetTest {
  private final MeterRegistry metrics = new SimpleMeterRegistry();
  private final Fleet fleet = new Fleet();
  private final FleetGauges gauges = new FleetGauges(fleet, metrics);

  @Test
  void theTotalsAppearWhenAllStoredClustersAreReadAndFollowThem() {
    fleet.addStored(List.of(key("a"), key("b")));
    put("a", Cause.HostGone);
    gauges.show();
    assertThat(metrics.find("capi.clusters").gauges()).isEmpty();
    assertThat(named()).containsExactly("a");

    put("b", Cause.HostGone);
    gauges.show();
    assertThat(metrics.find("capi.clusters").gauges()).hasSameSizeAs(Cause.values());
    assertThat(total("Problem")).isEqualTo(2);

    put("a", Cause.None);
    fleet.put(key("b"), Optional.empty());
    gauges.show();
    assertThat(total("Problem")).isZero();
    assertThat(total("Settled")).isEqualTo(1);
    assertThat(named()).isEmpty();

    gauges.hide();
    assertThat(metrics.find("capi.clusters").gauges()).isEmpty();
    gauges.show();
    assertThat(total("Settled")).isEqualTo(1);
  }

  @Test
  void onlyTheOldestClustersOfAStateAreNamed() {
    IntStream.range(0, 1_000).forEach(i -> put("c" + i, Cause.HostPending));
    put("c0", Cause.NodePending);
    put("broken", Cause.HostGone);
    gauges.show();

    assertThat(total("Waiting")).isEqualTo(1_000);
    assertThat(named()).hasSize(FleetGauges.MOST_NAMED + 1).contains("c0", "c99", "broken");
  }

  @Test
  void anOverdueClusterHasASeriesOfItsOwnAndKeepsItsState() {
    Fleet.Answer overdue = new Fleet.Answer(Cause.Draining, false, true);
    IntStream.range(0, 1_000).forEach(i -> fleet.put(key("c" + i), Optional.of(overdue)));
    gauges.show();
    assertThat(total("Waiting")).isEqualTo(1_000);
    assertThat(metrics.find("capi.cluster.overdue").tag("cause", "Draining").gauges())
        .hasSize(FleetGauges.MOST_NAMED);

    IntStream.range(0, 500).forEach(i -> put("c" + i, Cause.Draining));
    IntStream.range(500, 999).forEach(i -> fleet.put(key("c" + i), Optional.empty()));
    gauges.show();
    assertThat(metrics.get("capi.cluster.overdue").gauge().getId().getTag("cluster_name"))
        .isEqualTo("c999");

    gauges.hide();
    assertThat(metrics.find("capi.cluster.overdue").gauges()).isEmpty();
  }

  @Test
  void aClusterAtRestIsReadOnlyAfterAChange() {
    put("held", Cause.HeldAfterRestore);
    put("settled", Cause.None);
    put("paused", Cause.Paused);
    put("starting", Cause.NodeNotReady);
    fleet.put(key("member"), Optional.of(new Fleet.Answer(Cause.None, true)));
    assertThat(takeAll()).isEmpty();

    fleet.markSharedChanged();
    fleet.review();
    assertThat(takeAll()).containsExactlyInAnyOrder("starting", "member");

    fleet.markChanged(key("settled"));
    fleet.markChanged(key("settled"));
    fleet.review();
    assertThat(takeAll()).containsExactlyInAnyOrder("starting", "settled");
  }

  @Test
  void changesAndStoredClustersTakeTurns() {
    fleet.addStored(List.of(key("a"), key("b"), key("c"), key("x")));
    fleet.markChanged(key("x"));
    fleet.markChanged(key("y"));

    assertThat(takeAll()).containsExactly("a", "x", "b", "y", "c");
  }

  private static ClusterKey key(String name) {
    return new ClusterKey("team", name);
  }

  private void put(String name, Cause cause) {
    fleet.put(key(name), Optional.of(new Fleet.Answer(cause, false)));
  }

  private List<String> takeAll() {
    return Stream.generate(fleet::takeNext)
        .takeWhile(Optional::isPresent)
        .map(next -> next.get().cluster())
        .toList();
  }

  private double total(String state) {
    return metrics.get("capi.clusters").tag("state", state).gauges().stream()
        .mapToDouble(Gauge::value)
        .sum();
  }

  private List<String> named() {
    return metrics.find("capi.cluster.waiting").gauges().stream()
        .map(gauge -> gauge.getId().getTag("cluster_name"))
        .toList();
  }
}
