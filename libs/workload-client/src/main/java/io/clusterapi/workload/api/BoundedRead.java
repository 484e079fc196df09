package io.clusterapi.workload.api;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * A GET whose answer the cluster cannot make larger or slower than the caller allows.
 *
 * @param sink gets the body piece by piece, on an event loop; it may throw to end the read
 */
public record BoundedRead(String path, long maxBytes, Duration timeout, Consumer<Buffer> sink) {
  /** Sends the request, and waits. */
  void await(Vertx vertx, Future<HttpClientRequest> opened) {
    send(describe(), Timers.of(vertx), opened).join();
  }

  /**
   * Sends the request. A read that fails ends its stream. The body of an error response is read to
   * its end, because a reset would close an HTTP/1.1 connection, and is logged on HTTP/2.
   *
   * @param action for messages
   */
  CompletableFuture<Void> send(String action, Timers timers, Future<HttpClientRequest> opened) {
    CompletableFuture<Integer> done = new CompletableFuture<>();
    Runnable cancelDeadline =
        timers.after(timeout, () -> done.completeExceptionally(new TimeoutException()));
    opened
        .onFailure(done::completeExceptionally)
        .onSuccess(request -> {
          request.exceptionHandler(done::completeExceptionally);
          // Before the request leaves: a later handler could miss the first pieces.
          request
              .response()
              .onFailure(done::completeExceptionally)
              .onSuccess(response -> receive(action, response, done));
          request.end();
        });
    return done.whenComplete(
            (_, failure) -> {
              cancelDeadline.run();
              if (failure != null) {
                opened.onSuccess(HttpClientRequest::reset);
              }
            })
        .thenAccept(code -> {
          if (code != 200) {
            throw new WorkloadException(
                WorkloadException.problemOf(code), action + ": the API server answered " + code);
          }
        });
  }

  private void receive(
      String action, HttpClientResponse response, CompletableFuture<Integer> done) {
    response.exceptionHandler(done::completeExceptionally);
    int code = response.statusCode();
    AtomicLong bytes = new AtomicLong();
    response.endHandler(_ -> done.complete(code));
    response.handler(piece -> {
      try {
        if (bytes.addAndGet(piece.length()) > maxBytes) {
          throw new WorkloadException(
              WorkloadException.Problem.OTHER,
              "%s: the answer exceeds %d MiB".formatted(action, maxBytes >> 20));
        }
        if (code == 200 && !done.isDone()) {
          sink.accept(piece);
        }
      } catch (RuntimeException refused) {
        done.completeExceptionally(refused);
      }
    });
  }

  String describe() {
    return "read " + path.replaceFirst("\\?.*", "");
  }
}
