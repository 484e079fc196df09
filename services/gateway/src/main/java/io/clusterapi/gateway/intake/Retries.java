package io.clusterapi.gateway.intake;

import io.clusterapi.gateway.api.Answer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Repeats the requests of one submission with growing pauses while a server is down or overloaded.
 *
 * @param deadline on the monotonic clock, so that a jump of the wall clock ends nothing
 */
record Retries(Vertx vertx, long deadline) {
  private static final Set<Integer> TRANSIENT = Set.of(429, 503, 504);
  private static final long FIRST_PAUSE_MILLIS = 250;
  private static final long LONGEST_PAUSE_MILLIS = 5_000;

  Future<Answer> send(Supplier<Future<Answer>> request) {
    return send(request, FIRST_PAUSE_MILLIS);
  }

  private Future<Answer> send(Supplier<Future<Answer>> request, long pause) {
    return request
        .get()
        .compose(reply -> {
          if (!TRANSIENT.contains(reply.code())
              || System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pause) - deadline > 0) {
            return Future.succeededFuture(reply);
          }
          return vertx
              .timer(pause)
              .compose(_ -> send(request, Math.min(pause * 2, LONGEST_PAUSE_MILLIS)))
              // A later 503 would say that nothing was stored.
              .map(last -> reply.code() == 504 && TRANSIENT.contains(last.code()) ? reply : last);
        });
  }
}
