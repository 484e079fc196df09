package io.clusterapi.cluster.fence;

import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.api.WorkloadException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A link's probe that reads the marker instead of {@code /}, so that the fence costs no call. Only
 * {@code /} decides that an API server is down: one without etcd may fail to serve a ConfigMap.
 */
public final class MarkerProbe implements Supplier<CompletionStage<Void>> {
  /** Gets the ConfigMap's data, and must not block. */
  public interface Reader extends Consumer<Map<String, String>> {}

  private final WorkloadConnection connection;
  private final Reader reader;
  private volatile boolean timedOut;

  public MarkerProbe(WorkloadConnection connection, Reader reader) {
    this.connection = connection;
    this.reader = reader;
  }

  @Override
  public CompletionStage<Void> get() {
    if (timedOut) {
      return connection.probe().thenRun(() -> timedOut = false);
    }
    return connection
        .probeConfigMap(Marker.CONFIG_MAP)
        .thenAccept(reader)
        .exceptionallyCompose(failure -> {
          timedOut = WorkloadException.isTimeout(failure);
          return timedOut ? CompletableFuture.failedStage(failure) : connection.probe();
        });
  }
}
