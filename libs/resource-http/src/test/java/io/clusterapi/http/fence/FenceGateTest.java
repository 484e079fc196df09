package io.clusterapi.http.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.http.fence.FenceCheck.Answer;
import io.clusterapi.loop.operation.OperationGate.Verdict;
import io.clusterapi.loop.plan.ClusterKey;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class FenceGateTest {
  private int second;
  private int questions;

  /** Null while cluster-svc is down. */
  private Answer answer;

  private final FenceGate gate =
      new FenceGate(
          question -> {
            questions++;
            return Uni.createFrom().item(answer).onItem().ifNull().fail();
          },
          () -> Instant.EPOCH.plusSeconds(second));

  @Test
  void onlyAPermitIsReusedAndOnlyForItsTime() {
    answer = Answer.permit(Duration.ofSeconds(30));
    check("a", 0);
    answer = Answer.UNVERIFIED;
    assertThat(check("a", 29)).isEqualTo(Verdict.PERMITTED);
    assertThat(check("a", 30)).isEqualTo(Verdict.UNVERIFIED);
    answer = Answer.WAIT;
    assertThat(check("a", 30)).isEqualTo(Verdict.WAIT);
    assertThat(check("", 30)).as("shared objects").isEqualTo(Verdict.PERMITTED);
    assertThat(questions).isEqualTo(3);
  }

  @Test
  void withoutClusterSvcOnlyAClusterThatWasJustCheckedGoesOnAtOnce() {
    answer = Answer.permit(Duration.ZERO);
    check("checked", 0);
    answer = null;
    assertThat(check("checked", 60)).isEqualTo(Verdict.PERMITTED);
    assertThat(check("other", 60)).isEqualTo(Verdict.WAIT);
    assertThat(check("other", 359)).isEqualTo(Verdict.WAIT);
    assertThat(check("other", 360)).isEqualTo(Verdict.PERMITTED);
  }

  private Verdict check(String cluster, int at) {
    second = at;
    return gate.check(new ClusterKey("default", cluster), false).await().indefinitely();
  }
}
