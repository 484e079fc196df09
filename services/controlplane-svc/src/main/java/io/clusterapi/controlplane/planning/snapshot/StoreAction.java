package io.clusterapi.controlplane.planning.snapshot;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.operations.EtcdSnapshotStatus;

/** What an operation does with a SnapshotStore. */
public enum StoreAction {
  /** Writes, reads and deletes a small object. */
  CHECK,
  /** Lists a folder, to see that the store still answers. */
  REACH,
  /** Reads a snapshot's manifest and the first line of its file. */
  READ,
  /** Reads all of a snapshot. */
  VERIFY,
  TAKE,
  IMPORT,
  DELETE;

  /** Each store adds its name to this type, and so gets a queue of its own. */
  public static final String TYPE = "snapshot-store";

  private static final int READ_QUEUES = 4;

  Operation of(PlanningScope<?, ?> scope, String store) {
    String namespace = scope.snapshot().namespace();
    String queue =
        switch (this) {
          // A plane may have to read all its snapshots at once. A few queues bound that work.
          case READ -> "reads-" + Math.floorMod(namespace.hashCode(), READ_QUEUES);
          // This call must not wait behind transfers that hang.
          case REACH -> namespace + ":" + store + ":reach";
          default -> namespace + ":" + store;
        };
    return scope.operation(TYPE + ":" + queue, name());
  }

  ObjectNode request(ClusterSnapshot snapshot, String store) {
    return Mapper.json()
        .createObjectNode()
        .put("action", name())
        .put("namespace", snapshot.namespace())
        .put("cluster", snapshot.cluster())
        .put("store", store);
  }

  /** What an operation has found out about a snapshot. */
  static EtcdSnapshotStatus result(Operation succeeded) {
    try {
      return Mapper.json()
          .readValue(
              succeeded.state().flatMap(OperationState::result).orElseThrow(),
              EtcdSnapshotStatus.class);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the operation's result is not a valid status", e);
    }
  }

  /** Why an operation failed. */
  static OperationState.Problem problem(Operation failed) {
    return failed.state().flatMap(OperationState::problem).orElseThrow();
  }
}
