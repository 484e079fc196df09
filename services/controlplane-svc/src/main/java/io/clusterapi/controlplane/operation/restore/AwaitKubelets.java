package io.clusterapi.controlplane.operation.restore;

import io.clusterapi.controlplane.operation.cluster.WorkloadVisits;
import io.clusterapi.controlplane.operation.cluster.WorkloadVisits.Visit;
import io.clusterapi.controlplane.planning.state.Restores;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.workload.node.NodeObservation;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Succeeds when every kubelet has reported to the restored control plane. */
@ApplicationScoped
class AwaitKubelets implements OperationHandler {
  private static final Duration AGAIN = Duration.ofSeconds(2);

  private final WorkloadVisits workload;

  AwaitKubelets(WorkloadVisits workload) {
    this.workload = workload;
  }

  @Override
  public String type() {
    return Restores.AWAIT_KUBELETS;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    return workload.visit(attempt, AwaitKubelets::check);
  }

  static OperationResult check(Visit visit) {
    Set<String> alive =
        visit
            .connection()
            .restoredNodes()
            .listHeardAfter(visit.request().json().path("revision").asLong());
    List<String> silent =
        visit.connection().nodes().list().stream()
            .map(NodeObservation::name)
            .filter(name -> !alive.contains(name))
            .toList();
    if (silent.isEmpty()) {
      return OperationResult.done();
    }
    throw OperationFailure.throttled(
        "KubeletsSilent",
        "Node "
            + silent.getFirst()
            + (silent.size() == 1 ? " has" : " and " + (silent.size() - 1) + " more have")
            + " not reported",
        AGAIN);
  }
}
