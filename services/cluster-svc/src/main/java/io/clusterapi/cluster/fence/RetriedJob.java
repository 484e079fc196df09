package io.clusterapi.cluster.fence;

import io.clusterapi.failure.PlainWords;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/** A job that runs on request, once at a time, and again with growing pauses until it is done. */
final class RetriedJob {
  private static final Logger LOG = Logger.getLogger(RetriedJob.class);
  private static final long FIRST_MILLIS = 500;
  private static final long LONGEST_MILLIS = 60_000;

  private final String name;
  private final Vertx vertx;
  private final Supplier<Uni<Boolean>> pass;
  private long timer = -1;
  private long pause = FIRST_MILLIS;
  private boolean running;
  private boolean requested;

  /**
   * @param pass answers whether nothing is left to do
   */
  RetriedJob(String name, Vertx vertx, Supplier<Uni<Boolean>> pass) {
    this.name = name;
    this.vertx = vertx;
    this.pass = pass;
  }

  synchronized void request() {
    pause = FIRST_MILLIS;
    if (running) {
      requested = true;
    } else if (timer < 0 || vertx.cancelTimer(timer)) {
      schedule(1);
    }
  }

  private void schedule(long millis) {
    timer = vertx.setTimer(millis, _ -> run());
  }

  private void run() {
    synchronized (this) {
      running = true;
      requested = false;
      timer = -1;
    }
    Uni.createFrom()
        .deferred(pass::get)
        .subscribe()
        .with(
            this::end,
            failure -> {
              LOG.infof("cluster-svc will try again to %s: %s", name, PlainWords.of(failure));
              end(false);
            });
  }

  private synchronized void end(boolean done) {
    running = false;
    if (requested || !done) {
      schedule(pause);
      pause = Math.min(LONGEST_MILLIS, 2 * pause);
    }
  }
}
