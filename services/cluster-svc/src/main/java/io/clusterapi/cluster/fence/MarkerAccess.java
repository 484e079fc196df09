package io.clusterapi.cluster.fence;

import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.api.WorkloadSettings;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.core.Vertx;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Predicate;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Reads and writes markers on short connections, so that a held cluster needs no link. */
@ApplicationScoped
class MarkerAccess {
  /** A write blocks, and a cluster's webhook can delay it. */
  private static final int WRITES_AT_ONCE = 8;

  private final ServiceClient secrets;
  private final WorkloadClients clients;
  private final ExecutorService writers =
      Executors.newFixedThreadPool(
          WRITES_AT_ONCE,
          task -> {
            Thread thread = new Thread(task, "capi-marker");
            thread.setDaemon(true);
            return thread;
          });

  MarkerAccess(
      ServiceClient secrets,
      Vertx vertx,
      @ConfigProperty(name = "capi.workload.dns-servers") Optional<List<String>> dnsServers,
      @ConfigProperty(name = "capi.workload.allowed-proxies")
          Optional<List<String>> allowedProxies) {
    this.secrets = secrets;
    this.clients =
        new WorkloadClients(
            vertx,
            Infrastructure.getDefaultWorkerPool(),
            WorkloadSettings.defaults()
                .withDnsServers(dnsServers.orElse(List.of()))
                .withAllowedProxies(allowedProxies.orElse(List.of())));
  }

  /** The ConfigMap's data. Empty if the cluster has no kubeconfig. */
  Uni<Optional<Map<String, String>>> read(ClusterKey cluster) {
    return visit(
        cluster,
        connection ->
            Uni.createFrom().completionStage(connection.probeConfigMap(Marker.CONFIG_MAP)));
  }

  /**
   * Returns whether the cluster now has this marker.
   *
   * @param mayReplace judges the stored marker. The write fails if that has changed since
   */
  Uni<Boolean> write(
      ClusterKey cluster, String uid, Marker marker, Predicate<Optional<Marker>> mayReplace) {
    return visit(
            cluster,
            connection ->
                Uni.createFrom()
                    .item(() -> write(connection, uid, marker, mayReplace))
                    .runSubscriptionOn(writers))
        .map(written -> written.orElse(false));
  }

  private static boolean write(
      WorkloadConnection connection,
      String uid,
      Marker marker,
      Predicate<Optional<Marker>> mayReplace) {
    boolean[] replaced = {false};
    connection
        .systemObjects()
        .editConfigMap(
            Marker.CONFIG_MAP,
            map -> {
              replaced[0] = mayReplace.test(Marker.parse(map.getData(), uid));
              if (replaced[0]) {
                map.setData(marker.toData(uid));
                map.setBinaryData(Map.of());
                map.getMetadata().setAnnotations(Map.of());
              }
            });
    return replaced[0];
  }

  private <T> Uni<Optional<T>> visit(
      ClusterKey cluster, Function<WorkloadConnection, Uni<T>> work) {
    return secrets
        .secret(cluster.namespace(), cluster.cluster() + "-kubeconfig")
        .emitOn(Infrastructure.getDefaultWorkerPool())
        .chain(secret -> {
          Optional<String> kubeconfig = secret.flatMap(KubeconfigSecrets::read);
          if (kubeconfig.isEmpty()) {
            return Uni.createFrom().item(Optional.empty());
          }
          WorkloadConnection connection = clients.connect(cluster.toString(), kubeconfig.get());
          return work.apply(connection)
              .emitOn(Infrastructure.getDefaultWorkerPool())
              .eventually(connection::close)
              .map(Optional::of);
        });
  }

  @PreDestroy
  void close() {
    writers.shutdownNow();
    clients.close();
  }
}
