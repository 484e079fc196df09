package io.clusterapi.cluster.fence;

import static io.clusterapi.cluster.fence.Silences.Failure.NO_CREDENTIALS;
import static io.clusterapi.cluster.fence.Silences.Failure.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.operation.OperationGate.Verdict;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class SilencesTest {
  private static final Instant START = Instant.parse("2027-01-04T09:00:00Z");

  private final Silences silences = new Silences();

  @Test
  void aSilentClusterIsRepairedAtOnceUnlessItFellSilentWhileThisProcessWasDown() {
    assertThat(decide(UNREACHABLE, false, 1)).isEqualTo(Verdict.UNVERIFIED);
    assertThat(decide(UNREACHABLE, true, 119)).isEqualTo(Verdict.WAIT);
    assertThat(decide(UNREACHABLE, true, 120)).isEqualTo(Verdict.UNVERIFIED);
  }

  @Test
  void anExpiredTokenGetsTwoMinutesForItsRenewalEachTime() {
    assertThat(decide(NO_CREDENTIALS, false, 1000)).isEqualTo(Verdict.WAIT);
    assertThat(decide(NO_CREDENTIALS, false, 1120)).isEqualTo(Verdict.UNVERIFIED);
    silences.end("uid");
    assertThat(decide(NO_CREDENTIALS, false, 1130)).isEqualTo(Verdict.WAIT);
  }

  private Verdict decide(Silences.Failure failure, boolean unseen, int second) {
    return silences
        .decide("uid", failure, true, unseen, START, START.plusSeconds(second))
        .verdict();
  }
}
