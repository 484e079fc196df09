package io.clusterapi.controlplane.operation.rotation;

import io.clusterapi.controlplane.operation.cluster.WorkloadVisits;
import io.clusterapi.controlplane.operation.cluster.WorkloadVisits.Visit;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.Credentials;
import io.clusterapi.controlplane.pki.ServiceAccountKeys;
import io.clusterapi.controlplane.planning.state.Rotations;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** Succeeds once the signing key has signed every token Secret of the cluster. */
@ApplicationScoped
class CheckTokenSecrets implements OperationHandler {
  private static final int NAMED = 10;

  private final WorkloadVisits workload;

  CheckTokenSecrets(WorkloadVisits workload) {
    this.workload = workload;
  }

  @Override
  public String type() {
    return Rotations.CHECK_TOKENS;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    return workload.visit(attempt, CheckTokenSecrets::check);
  }

  private static OperationResult check(Visit visit) {
    Credentials key = visit.credentials(CertificatePurpose.SERVICE_ACCOUNT);
    List<String> old =
        visit
            .connection()
            .publishedTrust()
            .findTokenSecrets(token -> ServiceAccountKeys.signed(key, token), NAMED);
    if (!old.isEmpty()) {
      throw OperationFailure.transientProblem(
          "OldTokenSecrets",
          ("the ServiceAccount tokens in the Secrets %s would become invalid when the old signing"
                  + " key is retired; recreate these Secrets, or set spec.ignoreTokenSecrets")
              .formatted(String.join(", ", old)),
          null);
    }
    return OperationResult.done();
  }
}
