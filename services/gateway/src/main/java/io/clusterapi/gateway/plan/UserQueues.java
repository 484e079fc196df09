package io.clusterapi.gateway.plan;

import io.clusterapi.gateway.api.Answer;
import io.clusterapi.http.protocol.ApiFailure;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;

/** Runs blocking requests. A user has one thread at a time, and so holds up no other user. */
final class UserQueues {
  private static final int MAX_OF_USER = 4;
  private static final int MAX_USERS = 8;

  private final String requests;
  private final WorkerExecutor threads;

  /** The unfinished requests of each user, in their order. */
  private final Map<String, Deque<Future<?>>> queues = new HashMap<>();

  UserQueues(Vertx vertx, String requests, int threads) {
    this.requests = requests;
    this.threads = vertx.createSharedWorkerExecutor("capi-" + requests, threads);
  }

  synchronized Future<Answer> enqueue(String user, Callable<Answer> work) {
    Deque<Future<?>> queue = queues.getOrDefault(user, new ArrayDeque<>());
    if (queue.size() >= MAX_OF_USER || (queue.isEmpty() && queues.size() >= MAX_USERS)) {
      throw ApiFailure.tooManyRequests("too many " + requests + " are waiting");
    }
    Future<?> earlier = queue.isEmpty() ? Future.succeededFuture() : queue.getLast();
    Future<Answer> result = earlier.transform(_ -> threads.executeBlocking(work, false));
    queue.add(result);
    queues.put(user, queue);
    return result.andThen(_ -> dequeue(user, result));
  }

  private synchronized void dequeue(String user, Future<?> finished) {
    Deque<Future<?>> queue = queues.get(user);
    queue.remove(finished);
    if (queue.isEmpty()) {
      queues.remove(user);
    }
  }
}
