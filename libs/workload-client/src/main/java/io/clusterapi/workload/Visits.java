package io.clusterapi.workload;

import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Runs short calls on connections that stay open for a while. A new cluster gets dozens of calls
 * within seconds, and a TLS handshake costs both sides more than most calls. A changed kubeconfig,
 * as after a renewal, gets a new connection. Calls to one cluster may run at the same time.
 */
public final class Visits implements AutoCloseable {
  private static final Duration IDLE = Duration.ofSeconds(20);

  private final WorkloadClients clients;
  private final ScheduledExecutorService scheduler;
  private final Map<String, Cached> cache = new HashMap<>();
  private boolean sweeping;
  private boolean closed;

  private static final class Cached {
    final String kubeconfig;
    final WorkloadConnection connection;
    int visitors;
    long leftAt;
    boolean discarded;

    Cached(String kubeconfig, WorkloadConnection connection) {
      this.kubeconfig = kubeconfig;
      this.connection = connection;
    }
  }

  /**
   * @param scheduler closes connections that were idle for 20 s
   */
  public Visits(WorkloadClients clients, ScheduledExecutorService scheduler) {
    this.clients = clients;
    this.scheduler = scheduler;
  }

  /**
   * Runs an action on a connection and waits for it. If the action fails, the connection is not
   * used again.
   *
   * @param cluster for messages, {@code namespace/name}
   * @param kubeconfig YAML text with embedded credentials
   * @throws WorkloadException when the kubeconfig cannot be used, or the action fails
   */
  public <T> T visit(String cluster, String kubeconfig, Function<WorkloadConnection, T> action) {
    Cached visited = acquire(cluster, kubeconfig);
    boolean succeeded = false;
    try {
      T result = action.apply(visited.connection);
      succeeded = true;
      return result;
    } finally {
      release(cluster, visited, succeeded);
    }
  }

  private synchronized Cached acquire(String cluster, String kubeconfig) {
    Cached known = cache.get(cluster);
    if (known == null || !known.kubeconfig.equals(kubeconfig)) {
      Cached next = new Cached(kubeconfig, clients.connect(cluster, kubeconfig));
      if (known != null) {
        discard(cluster, known);
      }
      known = next;
      if (!closed) {
        cache.put(cluster, known);
      }
    }
    known.visitors++;
    return known;
  }

  private synchronized void release(String cluster, Cached visited, boolean succeeded) {
    visited.visitors--;
    visited.leftAt = System.nanoTime();
    if (!succeeded || closed) {
      discard(cluster, visited);
    } else if (visited.discarded) {
      closeIfUnused(visited);
    }
    if (!cache.isEmpty() && !sweeping) {
      sweeping = true;
      scheduler.schedule(this::closeIdle, IDLE.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private void discard(String cluster, Cached entry) {
    cache.remove(cluster, entry);
    entry.discarded = true;
    closeIfUnused(entry);
  }

  private static void closeIfUnused(Cached entry) {
    if (entry.visitors == 0) {
      entry.connection.close();
    }
  }

  private synchronized void closeIdle() {
    sweeping = false;
    long now = System.nanoTime();
    for (Iterator<Cached> entries = cache.values().iterator(); entries.hasNext(); ) {
      Cached entry = entries.next();
      if (entry.visitors == 0 && now - entry.leftAt >= IDLE.toNanos()) {
        entries.remove();
        entry.connection.close();
      }
    }
    if (!cache.isEmpty() && !closed) {
      sweeping = true;
      scheduler.schedule(this::closeIdle, IDLE.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  /** Closes the idle connections. The last user of a busy connection closes it. */
  @Override
  public synchronized void close() {
    closed = true;
    Map.copyOf(cache).forEach(this::discard);
  }
}
