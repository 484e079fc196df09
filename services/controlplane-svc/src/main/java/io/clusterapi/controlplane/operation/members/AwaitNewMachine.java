package io.clusterapi.controlplane.operation.members;

import io.clusterapi.controlplane.operation.cluster.MachineChecks;
import io.clusterapi.controlplane.planning.members.SuccessorCheck;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;

/** Tries until the pre-flight's check of the cloud finds nothing against a new Machine. */
@ApplicationScoped
class AwaitNewMachine implements OperationHandler {
  private final ServiceClient services;

  AwaitNewMachine(ServiceClient services) {
    this.services = services;
  }

  @Override
  public String type() {
    return SuccessorCheck.AWAIT;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    return MachineChecks.findProblem(services, attempt)
        .map(problem -> {
          if (problem.isPresent()) {
            throw OperationFailure.transientProblem(
                problem.get().reason(), problem.get().message(), null);
          }
          return OperationResult.done();
        });
  }
}
