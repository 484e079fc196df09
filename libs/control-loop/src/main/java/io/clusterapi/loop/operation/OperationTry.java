package io.clusterapi.loop.operation;

import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.OperationIntent;
import io.smallrye.mutiny.Uni;
import java.util.Optional;

/**
 * One try of an operation.
 *
 * @param snapshot whose
 * @param intent what
 * @param attempt 1 for the first; above 1 an earlier try may have had its effect
 * @param recheck present if the cluster did not answer the {@link OperationGate}. That may be a
 *     partition of this process. A handler can first read from its own peer, and then run this,
 *     which fails if the try must not continue
 */
public record OperationTry(
    ClusterKey clusterKey, OperationIntent intent, int attempt, Optional<Uni<Void>> recheck) {
  public OperationTry(ClusterKey clusterKey, OperationIntent intent, int attempt) {
    this(clusterKey, intent, attempt, Optional.empty());
  }
}
