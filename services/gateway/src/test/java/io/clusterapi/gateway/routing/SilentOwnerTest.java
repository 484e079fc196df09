package io.clusterapi.gateway.routing;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.ApiCall;
import io.clusterapi.http.InternalToken;
import io.clusterapi.http.WholeAnswer;
import io.clusterapi.http.protocol.ApiPath;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Owner;
import io.clusterapi.model.core.Cluster;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A replica that is cut off keeps its connections open, and sends nothing more. */
class SilentOwnerTest {
  private static final Duration OWNER_TIMEOUT = Duration.ofMillis(300);
  private static final String CLUSTERS = "/apis/cluster.x-k8s.io/v1beta2/clusters";
  private static final User USER = new User("vera", "", List.of());

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void stop() {
    finish(vertx.close());
  }

  @Test
  void aRequestWithoutAnAnswerEndsWithA503ThatNamesTheService() {
    WholeAnswer answer = finish(forwardTo(_ -> {}));

    assertThat(answer.code()).isEqualTo(503);
    assertThat(answer.body().toString()).contains("(cluster) does not answer");
  }

  @ParameterizedTest
  @CsvSource({"POST,,504", "PATCH,,504", "PUT,,504", "DELETE,,504", "POST,All,503", "GET,,503"})
  void nobodyIsToldToRepeatAWriteThatReachedItsOwner(String method, String dryRun, int code) {
    String dying = serve(request -> request.connection().close());

    assertBothWaysAnswer(code, dying, method, dryRun == null ? "" : dryRun);
  }

  @Test
  void aWriteThatFoundNoConnectionMayBeRepeated() {
    HttpServer gone =
        finish(vertx.createHttpServer().requestHandler(_ -> {}).listen(0, "127.0.0.1"));
    String address = "http://127.0.0.1:" + gone.actualPort();
    finish(gone.close());

    assertBothWaysAnswer(503, address, "POST", "");
  }

  @Test
  void anAnswerThatStopsHalfwayBreaksTheClientsConnection() {
    // On a busy machine, the timeout may strike before the first half.
    await()
        .pollDelay(Duration.ZERO)
        .pollInSameThread()
        .untilAsserted(() -> {
          Future<WholeAnswer> answer =
              forwardTo(request -> request.response().setChunked(true).write("{\"items\":["));

          assertThatThrownBy(() -> finish(answer)).hasCauseInstanceOf(HttpClosedException.class);
        });
  }

  private void assertBothWaysAnswer(int code, String owner, String method, String dryRun) {
    Forwarding forwarding = newForwarding(owner, PATIENCE);
    ApiCall call =
        ApiCall.of(method, Kinds.of(Cluster.class), ApiPath.parse(CLUSTERS).orElseThrow(), USER);

    Answer whole = finish(forwarding.send(call.withParameter("dryRun", dryRun)));
    WholeAnswer streamed = finish(forward(forwarding, method, "?dryRun=" + dryRun));

    assertThat(List.of(whole.code(), streamed.code())).containsOnly(code);
    assertThat(whole.body().path("details").has("retryAfterSeconds")).isEqualTo(code == 503);
    assertThat(streamed.response().headers().contains("Retry-After")).isEqualTo(code == 503);
  }

  private Future<WholeAnswer> forwardTo(Handler<HttpServerRequest> owner) {
    return forward(newForwarding(serve(owner), OWNER_TIMEOUT), "GET", "");
  }

  private Forwarding newForwarding(String owner, Duration timeout) {
    return new Forwarding(
        vertx,
        new InternalTls(_ -> Optional.empty()),
        new Owners(Map.of(Owner.CLUSTER, owner)),
        InternalToken.of("token"),
        PATIENCE,
        timeout,
        System::nanoTime);
  }

  private Future<WholeAnswer> forward(Forwarding forwarding, String method, String query) {
    String gateway = serve(request -> forwarding.forward(request, Kinds.of(Cluster.class), USER));
    return WholeAnswer.of(
        vertx.createHttpClient(),
        new RequestOptions()
            .setMethod(HttpMethod.valueOf(method))
            .setAbsoluteURI(gateway + CLUSTERS + query),
        null);
  }

  private String serve(Handler<HttpServerRequest> handler) {
    return "http://127.0.0.1:"
        + finish(vertx.createHttpServer().requestHandler(handler).listen(0, "127.0.0.1"))
            .actualPort();
  }

  private static <T> T finish(Future<T> future) {
    return future
        .toCompletionStage()
        .toCompletableFuture()
        .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .join();
  }
}
