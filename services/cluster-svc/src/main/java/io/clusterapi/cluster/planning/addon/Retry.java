package io.clusterapi.cluster.planning.addon;

import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.OperationState;
import java.time.Instant;

/**
 * The last failure of an operation. The planner repeats the operation itself, so that each try asks
 * the arbiter again.
 *
 * @param inputs other inputs end the pause
 */
record Retry(String inputs, String reason, String message, int failures, Instant at) {
  private static final long FIRST_SECONDS = 5;
  private static final int MOST_DOUBLINGS = 7;

  static Retry after(Operation failed, String inputs, Retry last, Instant now) {
    int earlier = last != null && last.inputs.equals(inputs) ? last.failures : 0;
    OperationState.Problem problem = failed.state().orElseThrow().problem().orElseThrow();
    return new Retry(
        inputs,
        problem.reason(),
        problem.message(),
        earlier + 1,
        now.plusSeconds(FIRST_SECONDS << Math.min(earlier, MOST_DOUBLINGS)));
  }

  Retry withReason(AddonReason other) {
    return new Retry(inputs, other.name(), message, failures, at);
  }
}
