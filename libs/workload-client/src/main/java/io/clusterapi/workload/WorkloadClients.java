package io.clusterapi.workload;

import io.clusterapi.certificates.NativeCryptography;
import io.clusterapi.workload.api.ApiConnection;
import io.clusterapi.workload.api.NameServers;
import io.clusterapi.workload.api.WorkloadSettings;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Opens connections to workload clusters. They share one Vert.x and one thread pool for callbacks.
 * By default fabric8 creates both for each client, which costs a few MB and a dozen threads for
 * each of thousands of clusters.
 */
public final class WorkloadClients implements AutoCloseable {
  static {
    NativeCryptography.prefer();
  }

  private final Vertx vertx;
  private final ExecutorService executor;
  private final boolean owned;
  private final WorkloadSettings settings;

  /**
   * Uses the caller's Vert.x and pool, which the caller also closes. If the settings name DNS
   * servers, the connections run on another Vert.x that asks those servers.
   *
   * @param executor runs the callbacks of watches; needs no more threads than cores
   */
  public WorkloadClients(Vertx vertx, ExecutorService executor, WorkloadSettings settings) {
    this(
        settings.dnsServers().isEmpty() ? vertx : NameServers.vertx(settings.dnsServers()),
        executor,
        settings,
        false);
  }

  private WorkloadClients(
      Vertx vertx, ExecutorService executor, WorkloadSettings settings, boolean owned) {
    this.vertx = vertx;
    this.executor = executor;
    this.settings = settings;
    this.owned = owned;
  }

  /** Creates its own Vert.x and threads, which {@link #close} ends. */
  public static WorkloadClients create(WorkloadSettings settings) {
    VertxOptions options =
        new VertxOptions()
            .setUseDaemonThread(true)
            .setFileSystemOptions(
                new FileSystemOptions()
                    .setFileCachingEnabled(false)
                    .setClassPathResolvingEnabled(false));
    AtomicInteger number = new AtomicInteger();
    ExecutorService threads =
        Executors.newCachedThreadPool(task -> {
          Thread thread = new Thread(task, "workload-" + number.incrementAndGet());
          thread.setDaemon(true);
          return thread;
        });
    return new WorkloadClients(Vertx.vertx(options), threads, settings, true);
  }

  /**
   * Sets up a connection without contacting the cluster. {@link WorkloadConnection#probe} tests it.
   *
   * @param cluster for messages, {@code namespace/name}
   * @param kubeconfig YAML text with embedded credentials
   * @throws WorkloadException when the kubeconfig is unreadable or has a forbidden field
   */
  public WorkloadConnection connect(String cluster, String kubeconfig) {
    return new WorkloadConnection(
        ApiConnection.create(cluster, kubeconfig, vertx, executor, settings), executor);
  }

  /** Ends the Vert.x and threads that this object created. Open connections stop working. */
  @Override
  public void close() {
    if (!owned) {
      return;
    }
    executor.shutdownNow();
    try {
      vertx.close().toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (Exception closing) {
      throw new IllegalStateException("The connections' event loops did not stop", closing);
    }
  }
}
