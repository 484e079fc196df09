package io.clusterapi.loop.runtime;

import io.clusterapi.loop.persistence.JournalEntry;
import io.clusterapi.loop.persistence.ReceivedStates.ReceivedState;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.runtime.round.Unplanned;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.smallrye.mutiny.subscription.UniEmitter;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** An event that causes a reconciliation of a cluster. */
sealed interface Input {

  /** A user, another cluster's planning or another replica has changed this cluster. */
  record Committed(JournalEntry entry) implements Input {}

  /** Another service published a state of this cluster. */
  record Viewed(ReceivedState received) implements Input {}

  /** A shared object that this cluster reads has changed. {@code news} is the object or record. */
  record SharedChange(Object change) implements Input {}

  /** An observation, which is not stored. */
  record Noticed(String key, Object observation) implements Input {}

  /** A try of an operation ended. */
  record Ended(OperationState operation, List<HasMetadata> writes, boolean expiring)
      implements Input {}

  /** Another service sent a command. */
  record Commanded(
      String id, Function<ClusterSnapshot, List<Effect>> apply, UniEmitter<? super Void> answer)
      implements Input {}

  /** The deadline of an object has come. */
  record Due(String uid) implements Input {}

  /** The last reconciliation left objects to this one. */
  record Left(Unplanned objects) implements Input {}

  /** Plan everything: after a start, or after a fault. */
  record Replan() implements Input {}

  /** Read the cluster from the tables again, and tell when all earlier inputs are committed. */
  record Reload(CompletableFuture<Void> done) implements Input {}
}
