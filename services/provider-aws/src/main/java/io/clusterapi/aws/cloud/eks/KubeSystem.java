package io.clusterapi.aws.cloud.eks;

import io.clusterapi.aws.planning.EksKinds;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.provider.driver.PartTry;
import io.clusterapi.provider.secret.SecretSource;
import io.clusterapi.provider.secret.SecretValues;
import io.clusterapi.workload.WorkloadClients;
import io.clusterapi.workload.WorkloadConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.apply.SystemObjects;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/** Calls the Kubernetes API of an EKS cluster with the provider's own kubeconfig. */
final class KubeSystem {
  private final SecretValues kubeconfigs;
  private final WorkloadClients clients;
  private final Executor blocking;

  KubeSystem(SecretSource secrets, WorkloadClients clients, Executor blocking) {
    this.kubeconfigs =
        new SecretValues(
            secrets,
            "kubeconfig",
            "WaitingForKubeconfig",
            "KubeconfigUnavailable",
            Duration.ofSeconds(2));
    this.clients = clients;
    this.blocking = blocking;
  }

  Uni<Void> change(PartTry attempt, Consumer<SystemObjects> change) {
    return call(
        attempt.clusterKey(),
        objects -> {
          change.accept(objects);
          return null;
        });
  }

  <T> Uni<T> call(ClusterKey cluster, Function<SystemObjects, T> call) {
    return kubeconfigs
        .read(cluster.namespace(), cluster.cluster() + "-" + EksKinds.KEY_KUBECONFIG, "value")
        .emitOn(blocking)
        .map(found -> {
          try (WorkloadConnection connection =
              clients.connect(cluster.toString(), found.text("value").orElse(""))) {
            return call.apply(connection.systemObjects());
          } catch (WorkloadException e) {
            throw OperationFailure.transientProblem(
                "WorkloadCluster" + e.problem().name(), e.getMessage(), null);
          }
        });
  }
}
