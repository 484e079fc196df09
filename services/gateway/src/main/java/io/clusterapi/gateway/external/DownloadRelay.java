package io.clusterapi.gateway.external;

import io.clusterapi.gateway.api.Failures;
import io.clusterapi.http.protocol.ApiFailure;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.util.Objects;
import java.util.function.BiFunction;

/** Streams the response to an internal GET request to a client. */
final class DownloadRelay {
  private static final int CONNECT_MILLIS = 2_000;
  private static final int IDLE_SECONDS = 60;
  private static final int CONNECTIONS = 32;

  private final HttpClient client;

  DownloadRelay(BiFunction<HttpClientOptions, PoolOptions, HttpClient> clients) {
    this.client =
        clients.apply(
            new HttpClientOptions().setConnectTimeout(CONNECT_MILLIS).setIdleTimeout(IDLE_SECONDS),
            new PoolOptions().setHttp1MaxSize(CONNECTIONS).setMaxWaitQueueSize(CONNECTIONS));
  }

  void relay(String service, RequestOptions source, HttpServerRequest request) {
    client
        .request(source)
        .compose(call ->
            call.send()
                .compose(answer ->
                    answer.statusCode() == 404
                        ? answer
                            .end()
                            .onSuccess(_ -> Failures.answer(request, ApiFailure.noSuchResource()))
                        : stream(answer, request.response()))
                .onFailure(_ -> call.reset()))
        .onFailure(
            _ -> Failures.answer(request, ApiFailure.unavailable(1, service + " does not answer")));
  }

  /** An interrupted body must not look complete. */
  private static Future<Void> stream(HttpClientResponse answer, HttpServerResponse response) {
    return answer
        .pipe()
        .endOnFailure(false)
        .to(
            response
                .setStatusCode(answer.statusCode())
                .putHeader(
                    "Content-Type",
                    Objects.requireNonNullElse(
                        answer.getHeader("Content-Type"), "application/octet-stream"))
                .putHeader("Cache-Control", "no-store")
                .setChunked(true));
  }
}
