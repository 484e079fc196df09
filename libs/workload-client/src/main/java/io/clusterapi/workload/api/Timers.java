package io.clusterapi.workload.api;

import io.vertx.core.Vertx;
import java.time.Duration;

/** Runs actions after a delay. */
public interface Timers {
  /** Returns an action that cancels the timer. */
  Runnable after(Duration delay, Runnable action);

  static Timers of(Vertx vertx) {
    return (delay, action) -> {
      long timer = vertx.setTimer(Math.max(1, delay.toMillis()), _ -> action.run());
      return () -> vertx.cancelTimer(timer);
    };
  }
}
