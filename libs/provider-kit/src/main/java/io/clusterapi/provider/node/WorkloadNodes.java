package io.clusterapi.provider.node;

import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.provider.secret.SecretSource;
import io.clusterapi.provider.secret.SecretValues;
import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;

/**
 * Calls the workload cluster with its admin kubeconfig. A provider that uses this class declares
 * the dependency {@code capi-workload-client}.
 */
public final class WorkloadNodes implements NodeNaming {
  /**
   * How soon to ask again for a missing Node. A machine takes minutes to join, and asking is one
   * small request.
   */
  private static final Duration AGAIN = Duration.ofSeconds(2);

  private final SecretValues kubeconfigs;
  private final WorkloadClients clients;
  private final Executor blocking;

  public WorkloadNodes(SecretSource secrets, WorkloadClients clients, Executor blocking) {
    this.kubeconfigs =
        new SecretValues(
            secrets, "kubeconfig", "WaitingForKubeconfig", "KubeconfigUnavailable", AGAIN);
    this.clients = clients;
    this.blocking = blocking;
  }

  @Override
  public Uni<Void> setProviderId(
      String namespace, String cluster, List<String> names, String providerId) {
    return kubeconfigs
        .read(namespace, cluster + "-kubeconfig", "value")
        .emitOn(blocking)
        .invoke(
            found -> patch(namespace, cluster, found.text("value").orElse(""), names, providerId))
        .replaceWithVoid();
  }

  private void patch(
      String namespace, String cluster, String kubeconfig, List<String> names, String providerId) {
    try (WorkloadConnection connection = clients.connect(namespace + "/" + cluster, kubeconfig)) {
      if (!connection.nodes().providerId(names, providerId)) {
        throw OperationFailure.throttled(
            "WaitingForNode",
            ("Node %s has not joined the cluster yet; if the bootstrap configuration sets"
                    + " nodeRegistration.name, the value must be the instance's host name")
                .formatted(String.join(" or ", names)),
            AGAIN);
      }
    } catch (WorkloadException e) {
      throw OperationFailure.throttled(
          "WorkloadCluster" + e.problem().name(), e.getMessage(), AGAIN);
    }
  }
}
