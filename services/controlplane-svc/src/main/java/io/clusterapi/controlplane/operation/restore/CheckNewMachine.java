package io.clusterapi.controlplane.operation.restore;

import io.clusterapi.controlplane.operation.cluster.MachineChecks;
import io.clusterapi.controlplane.planning.state.Restores;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.model.operations.EtcdRestoreSpec;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;

/** Succeeds if the pre-flight's check of the cloud finds nothing against a new Machine. */
@ApplicationScoped
class CheckNewMachine implements OperationHandler {
  /** The pauses between so many tries outlast the restart of a service. */
  private static final int TRIES = 10;

  private static final String WAIVER = ". " + Restores.describeWaiver(EtcdRestoreSpec.CLOUD);

  private final ServiceClient services;

  CheckNewMachine(ServiceClient services) {
    this.services = services;
  }

  @Override
  public String type() {
    return Restores.CHECK_MACHINE;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    return MachineChecks.findProblem(services, attempt)
        .map(problem -> {
          if (problem.isPresent()) {
            throw classify(problem.get(), attempt);
          }
          return OperationResult.done();
        });
  }

  private static OperationFailure classify(MachineChecks.Problem problem, OperationTry attempt) {
    if (problem.certain()) {
      return OperationFailure.terminal(problem.reason(), problem.message() + WAIVER);
    }
    return attempt.attempt() < TRIES
        ? OperationFailure.transientProblem(problem.reason(), problem.message(), null)
        : OperationFailure.terminal(
            problem.reason(),
            problem.message()
                + ". The check could not be completed; fix the cause, and retry the restore"
                + WAIVER);
  }
}
