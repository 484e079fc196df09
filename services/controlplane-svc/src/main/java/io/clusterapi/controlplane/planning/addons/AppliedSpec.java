package io.clusterapi.controlplane.planning.addons;

import io.clusterapi.controlplane.planning.cluster.Requests;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.loop.plan.PlanningScope;
import java.util.Optional;

/**
 * Tracks a part of the spec that is written to the workload cluster once per change.
 *
 * @param hash hash of the last written value; null while it is unknown
 * @param running the write operation that must end first
 * @param failed the wanted value could not be written, and the next try has to wait
 * @param problem why the last try failed
 */
record AppliedSpec(
    String hash, Optional<Operation> running, boolean failed, Optional<String> problem) {

  /**
   * Collects the outcomes of the write operations, and forgets those that have ended.
   *
   * @param wanted hash of the wanted value, which is also the token of its operation
   * @param before the remembered hash of the last written value
   */
  static AppliedSpec collect(String type, String wanted, String before, PlanningScope<?, ?> scope) {
    String hash = before;
    boolean failed = false;
    Optional<Operation> running = Optional.empty();
    Optional<String> problem = Optional.empty();
    for (Operation write : scope.operations(type)) {
      OperationState state = write.state().orElseThrow();
      boolean current = state.intent().token().equals(wanted);
      if (current) {
        problem = write.problem();
      }
      // A running try is awaited even if the spec was reverted. If it were forgotten, it could
      // still overwrite the next write.
      if (state.phase() == OperationState.Phase.RUNNING || (current && write.isUnderWay())) {
        running = Optional.of(write);
        continue;
      }
      write.forget();
      if (current && write.progress() == Operation.Progress.FAILED) {
        failed = true;
        scope.wakeAfter(Requests.AFTER_FAILURE);
      }
      // A failed write may still have had its effect, so the written value is unknown.
      hash = write.progress() == Operation.Progress.SUCCEEDED ? state.intent().token() : null;
    }
    return new AppliedSpec(hash, running, failed, problem);
  }

  /** Whether the wanted value is written, and no other write can replace it. */
  boolean isSettled(String wanted) {
    return running.isEmpty() && wanted.equals(hash);
  }

  /** Whether a write should begin now. */
  boolean isDue(String wanted) {
    return running.isEmpty() && !failed && !wanted.equals(hash);
  }
}
