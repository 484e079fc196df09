package io.clusterapi.http.serving;

import io.clusterapi.http.OpenWatches;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Representation;
import io.clusterapi.http.protocol.Requests;
import io.clusterapi.http.protocol.ResponseWriter;
import io.clusterapi.loop.leadership.Leadership;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.RequestOptions;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Answers requests in a process that does not lead: passes them on to the leader of its service,
 * streaming both ways. While nobody leads, a request waits for some seconds.
 */
final class LeaderForwarding {
  /** On requests that were passed on. They are not passed on again. */
  private static final String FORWARDED = "X-Capi-Forwarded";

  /** How long a request waits while nobody leads. The next leader may have to migrate first. */
  static final Duration PATIENCE = Duration.ofSeconds(15);

  /**
   * How long the leader may take to begin its answer. A pooled connection to a leader that is cut
   * off never closes. No service waits longer for a call.
   */
  static final Duration ANSWER = Duration.ofSeconds(75);

  private static final Pattern WATCH = Pattern.compile("(^|&)watch=(?!0|false)");

  private static final String NOBODY = "this service has no leader; try again shortly";
  private static final String SILENT =
      "the leader of this service does not answer; try again shortly";

  private static final long LOOK_AGAIN_MILLIS = 100;
  private static final int RETRY_AFTER_SECONDS = 1;
  private static final Set<String> ONE_HOP =
      Set.of("connection", "keep-alive", "transfer-encoding", "te", "trailer", "upgrade", "host");

  private final Vertx vertx;
  private final Leadership leadership;
  private final Supplier<Uni<Optional<String>>> leaderAddress;
  private final OpenWatches watches;
  private final HttpClient client;
  private final LeaderConnections connections;
  private final Handler<HttpServerRequest> own;
  private final Duration patience;
  private final Duration answerWithin;

  /**
   * @param own answers once this process leads
   * @param patience how long a request waits while nobody leads
   */
  LeaderForwarding(
      Vertx vertx,
      Leadership leadership,
      Supplier<Uni<Optional<String>>> leaderAddress,
      OpenWatches watches,
      HttpClient client,
      Handler<HttpServerRequest> own,
      Duration patience,
      Duration answerWithin) {
    this.vertx = vertx;
    this.leadership = leadership;
    this.leaderAddress = leaderAddress;
    this.watches = watches;
    this.client = client;
    this.connections = new LeaderConnections(vertx, leadership, leaderAddress);
    this.own = own;
    this.patience = patience;
    this.answerWithin = answerWithin;
  }

  void handle(HttpServerRequest request) {
    if (leadership.isServing()) {
      own.handle(request);
      return;
    }
    request.pause();
    attempt(request, vertx.getOrCreateContext(), System.nanoTime() + patience.toNanos());
  }

  private void attempt(HttpServerRequest request, Context context, long deadline) {
    if (leadership.isServing()) {
      request.resume();
      own.handle(request);
      return;
    }
    Duration outage = leadership.outage();
    if (Failures.isLong(outage)) {
      request.resume();
      ResponseWriter.failure(
          request.response(), Representation.JSON, Failures.databaseAway(outage));
      return;
    }
    Future<Optional<String>> leader =
        request.headers().contains(FORWARDED)
            ? Future.succeededFuture(Optional.empty())
            : Future.fromCompletionStage(leaderAddress.get().subscribeAsCompletionStage(), context);
    leader
        .compose(url ->
            url.map(found -> connect(request, found))
                .orElseGet(() -> Future.failedFuture("nobody leads")))
        .onSuccess(upstream -> send(request, upstream))
        .onFailure(nobody -> {
          if (System.nanoTime() - deadline < 0) {
            vertx.setTimer(LOOK_AGAIN_MILLIS, _ -> attempt(request, context, deadline));
          } else {
            fail(request, unavailable(nobody instanceof ConnectException ? SILENT : NOBODY));
          }
        });
  }

  private Future<HttpClientRequest> connect(HttpServerRequest request, String leader) {
    RequestOptions options =
        new RequestOptions()
            .setMethod(request.method())
            .setAbsoluteURI(leader + request.uri())
            .setIdleTimeout(answerWithin.toMillis())
            .putHeader(FORWARDED, "1");
    copy(request.headers(), options.getHeaders());
    return client
        .request(options)
        .onSuccess(upstream -> connections.track(upstream.connection(), leader));
  }

  private void send(HttpServerRequest request, HttpClientRequest upstream) {
    HttpServerResponse response = request.response();
    response.closeHandler(_ -> upstream.reset());
    response.exceptionHandler(_ -> upstream.reset());
    boolean watch = request.query() != null && WATCH.matcher(request.query()).find();
    boolean withBody =
        request.headers().contains("Content-Length")
            || request.headers().contains("Transfer-Encoding");
    if (!withBody) {
      request.resume();
    } else if (!request.headers().contains("Content-Length")) {
      upstream.setChunked(true);
    }
    (withBody ? upstream.send(request) : upstream.send())
        .onSuccess(answer -> stream(answer, response, watch))
        .onFailure(_ ->
            fail(
                request,
                Requests.mayStore(request)
                    ? ApiFailure.outcomeUnknown("the leader of this service")
                    : unavailable(SILENT)));
  }

  private void stream(HttpClientResponse answer, HttpServerResponse response, boolean watch) {
    if (response.closed()) {
      answer.request().reset();
      return;
    }
    response.setStatusCode(answer.statusCode());
    copy(answer.headers(), response.headers());
    if (answer.getHeader("Content-Length") == null) {
      response.setChunked(true);
    }
    // A watcher has to learn at once that its watch stands.
    response.writeHead();
    Runnable forget =
        watch ? watches.register(response, () -> endWatch(answer, response)) : () -> {};
    answer
        .pipe()
        .endOnFailure(false)
        .to(response)
        .onComplete(piped -> {
          forget.run();
          if (piped.failed() && !response.ended()) {
            // An answer that was cut off must not look complete.
            response.reset();
          }
        });
  }

  private static Future<?> endWatch(HttpClientResponse answer, HttpServerResponse response) {
    if (response.ended()) {
      return Future.succeededFuture();
    }
    answer.pause();
    return response.end().onComplete(_ -> answer.request().reset());
  }

  private static void copy(MultiMap from, MultiMap to) {
    from.forEach(header -> {
      if (!ONE_HOP.contains(header.getKey().toLowerCase(Locale.ROOT))) {
        to.add(header.getKey(), header.getValue());
      }
    });
  }

  private static ApiFailure unavailable(String message) {
    return ApiFailure.unavailable(RETRY_AFTER_SECONDS, message);
  }

  private static void fail(HttpServerRequest request, ApiFailure failure) {
    request.resume();
    ResponseWriter.failure(request.response(), Representation.JSON, failure);
  }
}
