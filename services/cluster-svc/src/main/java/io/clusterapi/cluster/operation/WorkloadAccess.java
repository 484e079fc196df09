package io.clusterapi.cluster.operation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadSettings;
import io.fabric8.kubernetes.api.model.Secret;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.vertx.core.Vertx;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Gives an operation a connection of its own to a workload cluster. */
@ApplicationScoped
class WorkloadAccess {
  private final ServiceClient secrets;
  private final WorkloadClients clients;

  WorkloadAccess(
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

  /** Runs the work on a thread that may block. The cluster's failures count as transient. */
  <T> Uni<T> visit(String namespace, String cluster, Function<WorkloadConnection, T> work) {
    return secrets
        .secret(namespace, cluster + "-kubeconfig")
        .emitOn(Infrastructure.getDefaultWorkerPool())
        .map(secret -> {
          try (WorkloadConnection connection =
              clients.connect(namespace + "/" + cluster, kubeconfigOf(secret))) {
            return work.apply(connection);
          } catch (WorkloadException e) {
            throw OperationFailure.transientProblem(e.problem().name(), e.getMessage(), e);
          }
        });
  }

  WorkloadConnection connect(ClusterKey cluster, String kubeconfig) {
    return clients.connect(cluster.toString(), kubeconfig);
  }

  private static String kubeconfigOf(Optional<Secret> secret) {
    return secret
        .map(Secret::getData)
        .map(data -> data.get("value"))
        .map(value -> new String(Base64.getDecoder().decode(value), UTF_8))
        .orElseThrow(() ->
            OperationFailure.transientProblem(
                "KubeconfigMissing", "the cluster's kubeconfig Secret does not exist", null));
  }

  @PreDestroy
  void close() {
    clients.close();
  }
}
