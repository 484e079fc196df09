package io.clusterapi.provider.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.plan.ClusterKey;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnknownOutcomesTest {
  @Test
  void aClusterThatComesBackFromAnotherReplicaIsLookedUpAgain() {
    UnknownOutcomes outcomes = new UnknownOutcomes(Clock.systemUTC(), Duration.ZERO);
    for (String name : List.of("stays", "leaves")) {
      outcomes.belongs(name, new ClusterKey("default", name));
      outcomes.calling(name);
      outcomes.answered(name);
    }

    outcomes.forget(cluster -> cluster.cluster().equals("leaves"));

    assertThat(outcomes.open("stays", 2, false)).isFalse();
    assertThat(outcomes.open("leaves", 2, false)).isTrue();
  }
}
