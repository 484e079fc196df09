package io.clusterapi.http;

import static io.clusterapi.embedded.test.Patience.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.RequestOptions;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WholeAnswerTest {
  private final Vertx vertx = Vertx.vertx();
  private final HttpClient client = vertx.createHttpClient();
  private final HttpServer server =
      vertx
          .createHttpServer()
          .requestHandler(request ->
              request.body().onSuccess(body -> request.response().setStatusCode(201).end(body)))
          .listen(0, "127.0.0.1")
          .toCompletionStage()
          .toCompletableFuture()
          .join();

  @AfterEach
  void stop() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }

  /** About one answer in 300 was lost when the body was asked for from the caller's thread. */
  @Test
  void noAnswerIsLostWhicheverThreadAsks() {
    for (int i = 0; i < 5_000; i++) {
      WholeAnswer answer = ask(Buffer.buffer("number " + i));

      assertThat(answer.code()).isEqualTo(201);
      assertThat(answer.body()).hasToString("number " + i);
    }
  }

  @Test
  void anAnswerWithoutABodyIsEmpty() {
    assertThat(ask(null).body().length()).isZero();
  }

  private WholeAnswer ask(Buffer body) {
    RequestOptions options =
        new RequestOptions()
            .setMethod(HttpMethod.POST)
            .setHost("127.0.0.1")
            .setPort(server.actualPort());
    return WholeAnswer.of(client, options, body)
        .toCompletionStage()
        .toCompletableFuture()
        .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
        .join();
  }
}
