package io.clusterapi.workload.api;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * A GET whose answer the cluster cannot make larger or slower than the caller allows.
 *
 * @param sink gets the body piece by piece, on an event loop; it may throw to end the read
 */
public record BoundedRead(String path, long maxBytes, Duration timeout, Consumer<Buffer> sink) {
  /** Sends the request, and waits. A read that fails ends its stream. */
  void await(Future<HttpClientRequest> opened) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    opened
        .onFailure(done::completeExceptionally)
        .onSuccess(
            request -> {
              request.exceptionHandler(done::completeExceptionally);
              // Before the request leaves: a later handler could miss the first pieces.
              request
                  .response()
                  .onFailure(done::completeExceptionally)
                  .onSuccess(response -> receive(response, done));
              request.end();
            });
    try {
      done.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS).join();
    } catch (CompletionException failure) {
      opened.onSuccess(HttpClientRequest::reset);
      throw failure;
    }
  }

  private void receive(HttpClientResponse response, CompletableFuture<Void> done) {
    response.exceptionHandler(done::completeExceptionally);
    int code = response.statusCode();
    if (code != 200) {
      done.completeExceptionally(
          failure(WorkloadException.problemOf(code), "the API server answered " + code));
      return;
    }
    AtomicLong bytes = new AtomicLong();
    response.endHandler(done::complete);
    response.handler(
        piece -> {
          try {
            if (bytes.addAndGet(piece.length()) > maxBytes) {
              throw failure(
                  WorkloadException.Problem.OTHER,
                  "the answer exceeds %d MiB".formatted(maxBytes >> 20));
            }
            if (!done.isDone()) {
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

  private WorkloadException failure(WorkloadException.Problem problem, String why) {
    return new WorkloadException(problem, describe() + ": " + why);
  }
}
