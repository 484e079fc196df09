package io.clusterapi.workload.api;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.UpgradeRejectedException;
import io.vertx.core.impl.ContextInternal;
import java.net.ConnectException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Connects to the first address of a name that accepts the connection. The next address is tried
 * when an attempt fails or takes half a second, as in RFC 8305. So a host without power does not
 * use up the request's timeout. All steps run on one Vert.x context and need no lock.
 */
final class AddressRace<T> {
  private static final long HEAD_START_MILLIS = 500;

  /** A connection and the address that accepted it. */
  record Winner<T>(String address, T connection) {}

  private final Vertx vertx;
  private final ContextInternal context;
  private final Promise<Winner<T>> winner;
  private final Supplier<Future<List<String>>> resolver;
  private final Function<String, Future<T>> connector;
  private final Consumer<T> closer;
  private final Deque<String> untried = new ArrayDeque<>();
  private String preferred;
  private boolean lookedUp;
  private int pending;
  private Throwable reportedFailure;

  /**
   * @param resolver looks up the addresses, in the order in which to try them
   * @param closer closes a connection that lost the race
   */
  AddressRace(
      Vertx vertx,
      Supplier<Future<List<String>>> resolver,
      Function<String, Future<T>> connector,
      Consumer<T> closer) {
    this.vertx = vertx;
    this.context = (ContextInternal) vertx.getOrCreateContext();
    // With the context, the caller's next step runs before any data of the connection arrives.
    this.winner = context.promise();
    this.resolver = resolver;
    this.connector = connector;
    this.closer = closer;
  }

  /**
   * @param preferred the first address to try, or null. If it accepts, the name is not looked up
   */
  Future<Winner<T>> start(String preferred) {
    this.preferred = preferred;
    if (preferred != null) {
      untried.add(preferred);
    }
    context.runOnContext(_ -> tryNext());
    return winner.future();
  }

  private void tryNext() {
    if (winner.future().isComplete()) {
      return;
    }
    if (!untried.isEmpty()) {
      connect(untried.remove());
    } else if (!lookedUp) {
      lookUp();
    } else if (pending == 0) {
      winner.fail(reportedFailure);
    }
  }

  private void lookUp() {
    lookedUp = true;
    pending++;
    call(resolver)
        .onComplete(addresses -> {
          pending--;
          if (addresses.failed()) {
            recordFailure(addresses.cause());
          } else {
            untried.addAll(addresses.result());
            untried.remove(preferred);
          }
          tryNext();
        });
  }

  private void connect(String address) {
    pending++;
    long headStart = vertx.setTimer(HEAD_START_MILLIS, _ -> tryNext());
    call(() -> connector.apply(address))
        .onComplete(attempt -> {
          vertx.cancelTimer(headStart);
          pending--;
          finish(address, attempt);
        });
  }

  private void finish(String address, AsyncResult<T> attempt) {
    if (attempt.succeeded()) {
      if (!winner.tryComplete(new Winner<>(address, attempt.result()))) {
        closer.accept(attempt.result());
      }
    } else if (attempt.cause() instanceof UpgradeRejectedException answer) {
      // An API server has answered, and the others would give the same answer.
      winner.tryFail(answer);
    } else {
      recordFailure(attempt.cause());
      tryNext();
    }
  }

  private void recordFailure(Throwable failure) {
    // A bad certificate says more than the refusal of an address whose API server is not up yet.
    if (reportedFailure == null || reportedFailure instanceof ConnectException) {
      reportedFailure = failure;
    }
  }

  /** A closed client throws instead of returning a failed future. */
  private static <R> Future<R> call(Supplier<Future<R>> step) {
    try {
      return step.get();
    } catch (RuntimeException failure) {
      return Future.failedFuture(failure);
    }
  }
}
