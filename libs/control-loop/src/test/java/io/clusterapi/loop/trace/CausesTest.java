package io.clusterapi.loop.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.trace.Causes.Cause;
import io.clusterapi.planning.ManualClock;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class CausesTest {

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final ClusterKey CLUSTER = new ClusterKey("default", "c1");

  private final ManualClock clock = new ManualClock(NOW);
  private final Causes<String> causes = new Causes<>(clock);

  @Test
  void aClusterFollowsTheLastStepOfItsNewestRequestUntilThatIsTooOld() {
    causes.follow(CLUSTER, new Cause<>("commit", NOW));
    causes.follow(CLUSTER, new Cause<>("reconcile", NOW));
    causes.follow(CLUSTER, new Cause<>("a late record of an older request", NOW.minusSeconds(1)));

    assertThat(causes.find(CLUSTER).map(Cause::span)).contains("reconcile");
    assertThat(causes.find(new ClusterKey("default", "c2"))).isEmpty();

    clock.advance(Causes.LONGEST_TRACE);
    assertThat(causes.find(CLUSTER)).isEmpty();
  }

  @Test
  void theClusterWithTheOldestStepMakesRoom() {
    causes.follow(CLUSTER, new Cause<>("first", NOW));
    for (int i = 0; i < Causes.MOST_CLUSTERS; i++) {
      causes.follow(new ClusterKey("other", "c" + i), new Cause<>("later", NOW));
    }

    assertThat(causes.find(CLUSTER)).isEmpty();
    assertThat(causes.find(new ClusterKey("other", "c0"))).isPresent();
  }
}
