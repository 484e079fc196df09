package io.clusterapi.simulator;

import io.clusterapi.simulator.cloud.Scheduler;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Runs the clouds' delayed acts in real time, or earlier when a test asks for it. */
final class Timers implements Scheduler {
  private static final class Timer {
    final Duration delay;
    final Runnable act;

    Timer(Duration delay, Runnable act) {
      this.delay = delay;
      this.act = act;
    }
  }

  private final Vertx vertx;
  private final Set<Timer> pending = ConcurrentHashMap.newKeySet();

  Timers(Vertx vertx) {
    this.vertx = vertx;
  }

  @Override
  public void after(Duration delay, Runnable act) {
    if (delay.isZero()) {
      vertx.getOrCreateContext().runOnContext(_ -> act.run());
      return;
    }
    Timer timer = new Timer(delay, act);
    pending.add(timer);
    vertx.setTimer(delay.toMillis(), _ -> fire(timer));
  }

  /** Runs each pending act whose delay is at most this long. */
  void skip(Duration length) {
    List.copyOf(pending).stream()
        .filter(timer -> timer.delay.compareTo(length) <= 0)
        .forEach(this::fire);
  }

  private void fire(Timer timer) {
    if (pending.remove(timer)) {
      timer.act.run();
    }
  }
}
