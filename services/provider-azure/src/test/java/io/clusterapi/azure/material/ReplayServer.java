package io.clusterapi.azure.material;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Gives recorded answers to the provider's own client, on loopback. */
final class ReplayServer implements AutoCloseable {
  private static final Exchange TOKEN =
      new Exchange(
          "POST", "", "", 200, Map.of(), "{\"access_token\":\"token\",\"expires_in\":3600}");

  private final Vertx vertx = Vertx.vertx();
  private final Map<String, Exchange> answers = new ConcurrentHashMap<>();
  private final HttpServer server =
      vertx
          .createHttpServer()
          .requestHandler(this::answer)
          .listen(0, "127.0.0.1")
          .toCompletionStage()
          .toCompletableFuture()
          .join();

  URI uri() {
    return URI.create("http://127.0.0.1:" + server.actualPort());
  }

  /** Answers all further requests for its path. */
  void play(Exchange call) {
    answers.put(call.path(), call);
  }

  private void answer(HttpServerRequest request) {
    Exchange call = request.path().endsWith("/token") ? TOKEN : answers.get(request.path());
    // The recorder has unpacked and edited the bodies.
    call.headers()
        .forEach((name, value) -> {
          if (!name.matches("content-length|.*-encoding")) {
            request.response().putHeader(name, value);
          }
        });
    request.response().setStatusCode(call.status()).end(call.answerText());
  }

  @Override
  public void close() {
    vertx.close().toCompletionStage().toCompletableFuture().join();
  }
}
