package io.clusterapi.http.load;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.manifest.TreeSize;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs large requests one at a time on worker threads, and users take turns. Small requests pass at
 * once.
 *
 * <p>The size of a body does not tell: a short patch can expand, or change a large object. So a
 * request starts as a small one and counts its trees. If they are too large, or all small requests
 * together hold too much, it drops them, waits with only its body, and starts again.
 */
public final class LargeRequests {
  static final int SMALL_BODY_BYTES = 32 << 10;
  private static final int SMALL_VALUES = 5_000;
  private static final int VALUES_OF_ALL_SMALL = 60_000;

  /** The copies of a value take about as much memory as those of so many characters. */
  private static final int CHARACTERS_PER_VALUE = 64;

  /** Less than a service waits for another one. */
  private static final Duration PATIENCE = Duration.ofSeconds(8);

  private final Vertx vertx;
  private final Duration patience;
  private final FairShares small = new FairShares(VALUES_OF_ALL_SMALL);

  /** The users in the order of their turns. */
  private final Map<String, Deque<Runnable>> waiting = new LinkedHashMap<>();

  private boolean running;

  private static final class TooLarge extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TooLarge() {
      super(
          "the request is large, and must wait for other large requests to finish",
          null,
          false,
          false);
    }
  }

  public LargeRequests(Vertx vertx) {
    this(vertx, PATIENCE);
  }

  LargeRequests(Vertx vertx, Duration patience) {
    this.vertx = vertx;
    this.patience = patience;
  }

  static boolean isSmall(JsonNode tree) {
    return weigh(tree) <= SMALL_VALUES;
  }

  private static long weigh(JsonNode tree) {
    TreeSize size = TreeSize.of(tree);
    return size.values() + size.characters() / CHARACTERS_PER_VALUE;
  }

  /**
   * Runs a request, perhaps twice. It must not wait for another request of this instance.
   *
   * @return fails with 429 if the request does not get its turn in time
   */
  public <T> Future<T> run(String user, long bodyBytes, Function<Load, Future<T>> request) {
    if (bodyBytes > SMALL_BODY_BYTES) {
      return runInTurn(user, request);
    }
    SmallLoad load = new SmallLoad(user);
    return load.compute(() -> request.apply(load))
        .andThen(_ -> load.release())
        .recover(failure ->
            failure instanceof TooLarge ? runInTurn(user, request) : Future.failedFuture(failure));
  }

  private <T> Future<T> runInTurn(String user, Function<Load, Future<T>> request) {
    LargeLoad load = new LargeLoad(vertx.getOrCreateContext());
    return awaitTurn(user, load.context())
        .compose(
            _ -> load.compute(() -> startLarge(user, load, request)).andThen(_ -> leave(user)));
  }

  private <T> Future<T> startLarge(String user, Load load, Function<Load, Future<T>> request) {
    if (!RequestMemory.of(vertx).hasRoomForResponse(user)) {
      throw ApiFailure.tooManyRequests(
          "too many large responses are still waiting for clients to read them");
    }
    return request.apply(load);
  }

  private synchronized Future<Void> awaitTurn(String user, Context context) {
    Deque<Runnable> queue = waiting.computeIfAbsent(user, _ -> new ArrayDeque<>());
    if (!running) {
      running = true;
      return Future.succeededFuture();
    }
    Promise<Void> turn = Promise.promise();
    Runnable start = () -> context.runOnContext(_ -> turn.complete());
    queue.add(start);
    long timer =
        vertx.setTimer(
            patience.toMillis(),
            _ -> {
              if (giveUp(queue, start)) {
                turn.fail(ApiFailure.tooManyRequests("too many large requests are waiting"));
              }
            });
    return turn.future().andThen(_ -> vertx.cancelTimer(timer));
  }

  private synchronized boolean giveUp(Deque<Runnable> queue, Runnable start) {
    return queue.remove(start);
  }

  private synchronized void leave(String user) {
    waiting.put(user, waiting.remove(user));
    waiting.values().removeIf(Deque::isEmpty);
    running = !waiting.isEmpty();
    if (running) {
      waiting.values().iterator().next().remove().run();
    }
  }

  private final class SmallLoad implements Load {
    private final String user;
    private long held;

    SmallLoad(String user) {
      this.user = user;
    }

    /** The trees of one request are states of one object, so the largest one counts. */
    @Override
    public synchronized void count(JsonNode tree) {
      long weight = weigh(tree);
      if (weight > held) {
        if (weight > SMALL_VALUES || !small.tryTake(user, weight - held)) {
          throw new TooLarge();
        }
        held = weight;
      }
    }

    @Override
    public void execute(Runnable step) {
      step.run();
    }

    synchronized void release() {
      small.release(user, held);
    }
  }

  private record LargeLoad(Context context) implements Load {
    @Override
    public void count(JsonNode tree) {}

    @Override
    public void execute(Runnable step) {
      context.executeBlocking(
          () -> {
            step.run();
            return null;
          },
          false);
    }

    @Override
    public <T> Future<T> compute(Supplier<Future<T>> step) {
      return context.executeBlocking(step::get, false).compose(result -> result);
    }
  }
}
