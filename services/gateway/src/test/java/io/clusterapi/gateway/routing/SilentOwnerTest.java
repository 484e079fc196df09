package io.clusterapi.gateway.routing;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static io.clusterapi.embedded.test.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.gateway.access.User;
import io.clusterapi.http.InternalToken;
import io.clusterapi.http.WholeAnswer;
import io.clusterapi.http.tls.InternalTls;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Owner;
import io.clusterapi.model.core.Cluster;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A replica that is cut off keeps its connections open, and sends nothing more. */
class SilentOwnerTest {
  private static final Duration OWNER_TIMEOUT = Duration.ofMillis(300);

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void stop() {
    finish(vertx.close());
  }

  @Test
  void aRequestWithoutAnAnswerEndsWithA503ThatNamesTheService() {
    WholeAnswer answer = finish(forwardTo(request -> {}));

    assertThat(answer.code()).isEqualTo(503);
    assertThat(answer.body().toString()).contains("(cluster) does not answer");
  }

  @Test
  void anAnswerThatStopsHalfwayBreaksTheClientsConnection() {
    // On a busy machine, the timeout may strike before the first half.
    await()
        .pollDelay(Duration.ZERO)
        .pollInSameThread()
        .untilAsserted(
            () -> {
              Future<WholeAnswer> answer =
                  forwardTo(request -> request.response().setChunked(true).write("{\"items\":["));

              assertThatThrownBy(() -> finish(answer))
                  .hasCauseInstanceOf(HttpClosedException.class);
            });
  }

  private Future<WholeAnswer> forwardTo(Handler<HttpServerRequest> owner) {
    Forwarding forwarding =
        new Forwarding(
            vertx,
            new InternalTls(key -> Optional.empty()),
            new Owners(Map.of(Owner.CLUSTER, serve(owner))),
            InternalToken.of("token"),
            PATIENCE,
            OWNER_TIMEOUT,
            System::nanoTime);
    User user = new User("reader", "", List.of());
    String gateway = serve(request -> forwarding.forward(request, Kinds.of(Cluster.class), user));
    return WholeAnswer.of(
        vertx.createHttpClient(),
        new RequestOptions().setAbsoluteURI(gateway + "/apis/cluster.x-k8s.io/v1beta2/clusters"),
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
