package io.clusterapi.clusterctl.move;

import io.clusterapi.clusterctl.ApiFailure;
import io.clusterapi.clusterctl.Failure;
import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Repeats a step that is not done yet, or whose service does not answer.
 *
 * @param limit for each step
 */
record Patience(Duration limit) {
  private static final long PAUSE_MILLIS = 400;

  void until(String what, BooleanSupplier done) {
    long deadline = System.nanoTime() + limit.toNanos();
    while (!done.getAsBoolean()) {
      pause(deadline, new Failure("Waited %d s for %s.".formatted(limit.toSeconds(), what), ""));
    }
  }

  <T> T answered(Supplier<T> call) {
    long deadline = System.nanoTime() + limit.toNanos();
    while (true) {
      try {
        return call.get();
      } catch (Failure failure) {
        if (failure instanceof ApiFailure refusal
            && !Set.of(429, 502, 503, 504).contains(refusal.code())) {
          throw failure;
        }
        pause(deadline, failure);
      }
    }
  }

  private static void pause(long deadline, Failure atTheEnd) {
    if (System.nanoTime() - deadline >= 0) {
      throw atTheEnd;
    }
    try {
      Thread.sleep(PAUSE_MILLIS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new Failure("The move was interrupted.", "");
    }
  }
}
