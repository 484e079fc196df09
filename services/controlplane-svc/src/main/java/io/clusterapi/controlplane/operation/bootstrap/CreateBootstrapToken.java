package io.clusterapi.controlplane.operation.bootstrap;

import io.clusterapi.controlplane.operation.cluster.OwnSecrets;
import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.controlplane.operation.cluster.WorkloadVisits;
import io.clusterapi.controlplane.operation.cluster.WorkloadVisits.Visit;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.planning.bootstrap.TokenKey;
import io.clusterapi.controlplane.planning.bootstrap.TokenUpkeep;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.api.model.Secret;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Creates a machine's bootstrap token, or extends its life. */
@ApplicationScoped
class CreateBootstrapToken implements OperationHandler {
  private final WorkloadVisits workload;
  private final OwnSecrets secrets;
  private final Clock clock;

  CreateBootstrapToken(WorkloadVisits workload, OwnSecrets secrets, Clock clock) {
    this.secrets = secrets;
    this.workload = workload;
    this.clock = clock;
  }

  @Override
  public String type() {
    return TokenUpkeep.CREATE;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    Request request = Request.of(attempt);
    String name = request.json().path(TokenKey.SECRET).asText();
    if (name.isEmpty()) {
      return workload.visit(request, visit -> create(visit, Optional.empty()));
    }
    return secrets
        .named(request.namespace(), Set.of(name))
        .chain(found -> {
          if (found.isEmpty()) {
            throw OperationFailure.terminal(
                "CertificatesUnusable", "Secret " + name + " does not exist");
          }
          return workload.visit(request, visit -> create(visit, Optional.of(found.get(name))));
        });
  }

  private OperationResult create(Visit visit, Optional<Secret> keySecret) {
    TokenKey key = new TokenKey(visit.credentials(CertificatePurpose.CLUSTER_CA), keySecret);
    visit
        .connection()
        .bootstrapTokens()
        .create(
            keySecret.isPresent() ? visit.joinToken(key.value()) : visit.joinToken(),
            clock.instant(),
            Duration.ofSeconds(visit.request().json().path("lifeSeconds").asLong()));
    return OperationResult.of(
        Mapper.json().createObjectNode().put("authority", key.id()).toString());
  }
}
