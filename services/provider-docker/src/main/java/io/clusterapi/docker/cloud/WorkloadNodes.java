package io.clusterapi.docker.cloud;

import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.provider.secret.SecretSource;
import io.clusterapi.provider.secret.SecretValues;
import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.concurrent.Executor;

/** Calls the workload cluster with its admin kubeconfig. */
public final class WorkloadNodes implements NodeNaming {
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
  public Uni<Void> setProviderId(String namespace, String cluster, String node, String providerId) {
    return kubeconfigs
        .read(namespace, cluster + "-kubeconfig", "value")
        .emitOn(blocking)
        .invoke(
            found ->
                patch(namespace + "/" + cluster, found.text("value").orElse(""), node, providerId))
        .replaceWithVoid();
  }

  private void patch(String cluster, String kubeconfig, String node, String providerId) {
    try (WorkloadConnection connection = clients.connect(cluster, kubeconfig)) {
      if (!connection.nodes().providerId(node, providerId)) {
        throw OperationFailure.throttled(
            "WaitingForNode",
            "The cluster has no Node %s yet; nodeRegistration.name must be the host name or absent"
                .formatted(node),
            AGAIN);
      }
    } catch (WorkloadException e) {
      throw OperationFailure.throttled(
          "WorkloadCluster" + e.problem().name(), e.getMessage(), AGAIN);
    }
  }
}
