package io.clusterapi.cluster.workload;

import io.clusterapi.workload.api.Timers;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Pings the connected API server while its cluster has others. A host that loses power closes no
 * connection, and a balancer need not reset it. Without pings, the link would get no Node events
 * until a probe fails. A cluster with one API server is not pinged: no other server could take over
 * its link.
 */
final class Pings {
  private final Supplier<CompletionStage<Boolean>> ping;
  private final Duration interval;
  private final Timers timers;
  private final Runnable onReconnect;

  private Runnable cancelTimer = () -> {};
  private boolean enabled;
  private boolean stopped;

  /**
   * @param ping completes with true if the server was silent and its connection was closed
   * @param onReconnect runs after such a ping, without a lock held
   */
  Pings(
      Supplier<CompletionStage<Boolean>> ping,
      Duration interval,
      Timers timers,
      Runnable onReconnect) {
    this.ping = ping;
    this.interval = interval;
    this.timers = timers;
    this.onReconnect = onReconnect;
  }

  /** Starts or ends the pings. A managed control plane has no such Nodes, but several servers. */
  synchronized void setControlPlaneNodes(long count) {
    boolean wanted = count != 1 && !stopped && !interval.isZero();
    if (wanted != enabled) {
      enabled = wanted;
      schedule();
    }
  }

  synchronized void stop() {
    stopped = true;
    enabled = false;
    cancelTimer.run();
  }

  private synchronized void schedule() {
    cancelTimer.run();
    if (enabled) {
      cancelTimer = timers.after(interval, this::send);
    }
  }

  private void send() {
    schedule();
    ping.get()
        .thenAccept(reconnected -> {
          if (reconnected) {
            onReconnect.run();
          }
        });
  }
}
