package io.clusterapi.controlplane.operation.certificates;

import io.clusterapi.controlplane.operation.cluster.Keys;
import io.clusterapi.controlplane.operation.cluster.OwnSecrets;
import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.loop.plan.OperationIntent;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import java.time.Clock;

/** An operation that generates keys from a cluster's certificates, away from the event loop. */
abstract class KeyOperation implements OperationHandler {
  private final OwnSecrets secrets;
  final Keys keys;
  final Clock clock;

  KeyOperation(OwnSecrets secrets, Keys keys, Clock clock) {
    this.secrets = secrets;
    this.keys = keys;
    this.clock = clock;
  }

  abstract OperationResult generate(Request request, OwnSecrets.Access stored);

  @Override
  public int atOnce() {
    return Keys.MADE_AT_ONCE;
  }

  @Override
  public boolean writesOutside(OperationIntent intent) {
    return false;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    Request request = Request.of(attempt);
    return secrets
        .access(request.namespace(), request.cluster())
        .emitOn(Infrastructure.getDefaultWorkerPool())
        .map(stored -> generate(request, stored));
  }
}
