package io.clusterapi.http.outbound;

import io.clusterapi.http.WholeAnswer;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/** A connection pool from {@link HttpClients}. Any thread may use it. */
public final class OutboundClient implements AutoCloseable {
  private final Vertx vertx;
  private final HttpClient client;
  private final Function<URI, Optional<Proxy>> proxies;

  /** The body of a response exceeds the caller's limit. */
  public static final class ResponseTooLarge extends IOException {
    private static final long serialVersionUID = 1L;

    ResponseTooLarge(int maxBytes) {
      super("the response is larger than %d bytes".formatted(maxBytes));
    }
  }

  OutboundClient(Vertx vertx, HttpClient client, Function<URI, Optional<Proxy>> proxies) {
    this.vertx = vertx;
    this.client = client;
    this.proxies = proxies;
  }

  /** A request to this address, through the proxy that applies to it. */
  public RequestOptions prepare(HttpMethod method, URI target) {
    RequestOptions options =
        new RequestOptions().setMethod(method).setAbsoluteURI(target.toString());
    proxies.apply(target).map(Proxy::toVertx).ifPresent(options::setProxyOptions);
    return options;
  }

  /** For a caller that reads the response itself. */
  public Future<HttpClientRequest> open(RequestOptions options) {
    return client.request(options);
  }

  /** Like {@link #send(RequestOptions, Buffer, int)}, without a limit on the size. */
  public Future<WholeAnswer> send(RequestOptions options, Buffer body) {
    return send(options, body, Integer.MAX_VALUE);
  }

  /**
   * Sends a request and reads the whole response. The request's timeout also ends a body that
   * stalls, for which Vert.x alone would wait forever.
   *
   * @param body null for none
   */
  public Future<WholeAnswer> send(RequestOptions options, Buffer body, int maxBytes) {
    return open(options)
        .compose(request ->
            (body == null ? request.send() : request.send(body))
                .compose(response -> read(response, maxBytes, options.getTimeout())));
  }

  /**
   * Reads a body. Call it in the handler that receives the response.
   *
   * @param idleMillis the interval in which the body must grow; 0 for no limit
   */
  public Future<WholeAnswer> read(HttpClientResponse response, int maxBytes, long idleMillis) {
    Promise<WholeAnswer> whole = Promise.promise();
    Buffer body = Buffer.buffer();
    response.exceptionHandler(whole::tryFail);
    response.handler(chunk -> {
      if (chunk.length() > maxBytes - body.length()) {
        whole.tryFail(new ResponseTooLarge(maxBytes));
      } else {
        body.appendBuffer(chunk);
      }
    });
    response.endHandler(_ -> whole.tryComplete(new WholeAnswer(response, body)));
    if (idleMillis > 0) {
      AtomicInteger received = new AtomicInteger();
      long timer =
          vertx.setPeriodic(
              idleMillis,
              _ -> {
                if (received.getAndSet(body.length()) == body.length()) {
                  whole.tryFail(new TimeoutException("the response has stalled"));
                }
              });
      whole.future().onComplete(_ -> vertx.cancelTimer(timer));
    }
    return whole.future().onFailure(_ -> response.request().reset());
  }

  @Override
  public void close() {
    client.close();
  }
}
