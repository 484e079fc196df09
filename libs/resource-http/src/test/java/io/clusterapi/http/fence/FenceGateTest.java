package io.clusterapi.http.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.http.InternalToken;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.fence.FenceCheck.Answer;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.loop.operation.OperationGate.Verdict;
import io.clusterapi.loop.plan.ClusterKey;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FenceGateTest {
  private int second;
  private int questions;

  /** Null while cluster-svc is down. */
  private Answer answer;

  private final FenceGate gate =
      new FenceGate(
          _ -> {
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

  @Test
  void operationsOfAClusterShareAnOpenQuestionUnlessTheyNeedAFreshAnswer() {
    List<CompletableFuture<Answer>> asked = new ArrayList<>();
    FenceGate slow =
        new FenceGate(
            _ -> {
              CompletableFuture<Answer> reply = new CompletableFuture<>();
              asked.add(reply);
              return Uni.createFrom().completionStage(reply);
            },
            () -> Instant.EPOCH);
    CompletableFuture<Verdict> first = begin(slow, "a", false);
    CompletableFuture<Verdict> joined = begin(slow, "a", false);
    CompletableFuture<Verdict> fresh = begin(slow, "a", true);
    CompletableFuture<Verdict> other = begin(slow, "b", false);
    assertThat(asked).hasSize(3);

    asked.getFirst().complete(Answer.WAIT);
    assertThat(first).isCompletedWithValue(Verdict.WAIT);
    assertThat(joined).isCompletedWithValue(Verdict.WAIT);
    assertThat(fresh).isNotDone();
    assertThat(other).isNotDone();

    assertThat(begin(slow, "a", false)).as("after the answer").isNotDone();
    assertThat(asked).hasSize(4);
  }

  @ParameterizedTest
  @CsvSource({
    "404, {}, WAIT",
    "401, {}, WAIT",
    "500, {}, WAIT",
    "200, {}, WAIT",
    "200, '{\"verdict\":\"OTHER\"}', WAIT",
    "503, {}, PERMITTED"
  })
  void onlyAnOutageOfClusterSvcEndsTheWaitAndNoUnexpectedAnswer(
      int code, String body, Verdict afterPatience) {
    Vertx vertx = Vertx.vertx();
    try {
      int port =
          vertx
              .createHttpServer()
              .requestHandler(request -> request.response().setStatusCode(code).end(body))
              .listen(0, "127.0.0.1")
              .toCompletionStage()
              .toCompletableFuture()
              .join()
              .actualPort();
      ServiceClient services =
          new ServiceClient(
              vertx,
              new InternalTls(_ -> Optional.empty()),
              _ -> Optional.of("http://127.0.0.1:" + port),
              () -> InternalToken.of("token"));
      FenceGate remote =
          new FenceGate(
              question -> FenceGate.askClusterService(services, question),
              () -> Instant.EPOCH.plusSeconds(second));

      for (second = 0; second < FenceGate.PATIENCE.toSeconds(); second += 100) {
        assertThat(begin(remote, "a", false).join()).isEqualTo(Verdict.WAIT);
      }
      assertThat(begin(remote, "a", false).join()).isEqualTo(afterPatience);
    } finally {
      vertx.close();
    }
  }

  private static CompletableFuture<Verdict> begin(FenceGate of, String cluster, boolean fresh) {
    return of.check(new ClusterKey("default", cluster), fresh).subscribeAsCompletionStage();
  }

  private Verdict check(String cluster, int at) {
    second = at;
    return gate.check(new ClusterKey("default", cluster), false).await().indefinitely();
  }
}
