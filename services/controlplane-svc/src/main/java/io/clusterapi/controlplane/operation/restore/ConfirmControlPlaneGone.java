package io.clusterapi.controlplane.operation.restore;

import io.clusterapi.controlplane.operation.cluster.WorkloadVisits;
import io.clusterapi.controlplane.operation.cluster.WorkloadVisits.Visit;
import io.clusterapi.controlplane.planning.state.Restores;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.workload.api.WorkloadException;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.concurrent.CompletionException;

/** Succeeds when no API server with the cluster's certificates answers at its endpoint. */
@ApplicationScoped
class ConfirmControlPlaneGone implements OperationHandler {

  private final WorkloadVisits workload;

  ConfirmControlPlaneGone(WorkloadVisits workload) {
    this.workload = workload;
  }

  @Override
  public String type() {
    return Restores.CONFIRM_SILENCE;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    return workload.visit(attempt, ConfirmControlPlaneGone::confirm);
  }

  static OperationResult confirm(Visit visit) {
    String found = "an API server still answers at " + visit.connection().server();
    try {
      visit.connection().probe().toCompletableFuture().join();
    } catch (CompletionException e) {
      WorkloadException failure = WorkloadException.of("probe", e);
      if (failure.problem() == WorkloadException.Problem.UNREACHABLE) {
        return OperationResult.done();
      }
      found = failure.getMessage();
    }
    throw OperationFailure.transientProblem(
        "OldMemberAlive",
        found
            + "; find and shut down the instance that runs this API server, because no Machine manages it",
        null);
  }
}
