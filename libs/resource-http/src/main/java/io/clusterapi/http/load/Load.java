package io.clusterapi.http.load;

import com.fasterxml.jackson.databind.JsonNode;
import io.vertx.core.Future;
import java.util.function.Supplier;

/** One run of a request, which reports the trees that it works on to {@link LargeRequests}. */
public interface Load {
  /** For work that has no limit, or that another load covers. */
  Load UNCOUNTED =
      new Load() {
        @Override
        public void count(JsonNode tree) {}

        @Override
        public void execute(Runnable step) {
          step.run();
        }
      };

  /**
   * Counts a tree before the request copies it. Call it only while nothing is stored, since it may
   * throw an exception that starts the request again as a large one.
   */
  void count(JsonNode tree);

  /** Runs a step that computes: on this thread for a small request, or else on a worker thread. */
  void execute(Runnable step);

  /** The same for a step that gives a future. */
  default <T> Future<T> compute(Supplier<Future<T>> step) {
    return Future.succeededFuture().compose(_ -> step.get());
  }
}
