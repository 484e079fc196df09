package io.clusterapi.provider.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.provider.contract.PretendTime;
import io.clusterapi.provider.part.PartRequest;
import io.clusterapi.provider.part.PartRequest.Verb;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecentWritesTest {
  private final PretendTime time = new PretendTime();
  private final RecentWrites writes = new RecentWrites(time.clock());

  @Test
  void anUpdateWaitsForTheRestOfTheLag() {
    writes.tried("rules", attempt(Verb.ENSURE, 1));
    time.advance(Duration.ofSeconds(2));
    assertThat(writes.untilShown("rules", attempt(Verb.UPDATE, 2))).hasSeconds(4);
    time.advance(Duration.ofSeconds(5));
    assertThat(writes.untilShown("rules", attempt(Verb.UPDATE, 2))).isZero();
  }

  @Test
  void neitherACreationNorARetryWaits() {
    assertThat(writes.untilShown("rules", attempt(Verb.ENSURE, 1))).isZero();
    writes.tried("rules", attempt(Verb.UPDATE, 2));
    assertThat(writes.untilShown("rules", attempt(Verb.UPDATE, 2))).isZero();
  }

  @Test
  void aPartFromAnotherProcessWaitsOnce() {
    writes.tried("rules", attempt(Verb.ENSURE, 1));
    writes.forget(_ -> true);
    time.advance(Duration.ofHours(1));
    assertThat(writes.untilShown("rules", attempt(Verb.UPDATE, 3))).hasSeconds(6);
    time.advance(Duration.ofSeconds(6));
    assertThat(writes.untilShown("rules", attempt(Verb.UPDATE, 4))).isZero();
  }

  private static PartTry attempt(Verb verb, int serial) {
    PartRequest request =
        new PartRequest(
            verb, null, null, "rules", "rules", "id", "{}", Map.of(), false, serial, false);
    return new PartTry(new ClusterKey("default", "c"), request, "token", 1);
  }
}
