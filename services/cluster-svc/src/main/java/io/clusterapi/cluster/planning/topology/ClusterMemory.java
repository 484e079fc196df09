package io.clusterapi.cluster.planning.topology;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.clusterapi.cluster.planning.state.CheckMemory;
import io.clusterapi.cluster.planning.state.RolloutMemory;

/**
 * The Cluster planner's stored memory.
 *
 * @param controlPlaneSeen a record of the control plane object has arrived
 * @param infrastructureSeen a record of the infrastructure object has arrived
 * @param stageSince epoch milliseconds when the current stage of deletion began, 0 before
 * @param topology the outcome of applying the topology; null without a topology or before the first
 *     apply
 * @param rollout null unless a policy or a window selects the Cluster
 * @param checks null unless a WorkloadCheck selects the Cluster
 */
public record ClusterMemory(
    boolean controlPlaneSeen,
    boolean infrastructureSeen,
    long stageSince,
    TopologyOutcome topology,
    @JsonInclude(JsonInclude.Include.NON_NULL) RolloutMemory rollout,
    @JsonInclude(JsonInclude.Include.NON_NULL) CheckMemory checks) {
  public static final ClusterMemory NOTHING = new ClusterMemory(false, false, 0, null, null, null);

  public ClusterMemory withSeen(boolean controlPlane, boolean infrastructure) {
    return new ClusterMemory(
        controlPlaneSeen || controlPlane,
        infrastructureSeen || infrastructure,
        stageSince,
        topology,
        rollout,
        checks);
  }

  public ClusterMemory withStageSince(long at) {
    return new ClusterMemory(controlPlaneSeen, infrastructureSeen, at, topology, rollout, checks);
  }

  ClusterMemory topology(TopologyOutcome outcome) {
    return new ClusterMemory(
        controlPlaneSeen, infrastructureSeen, stageSince, outcome, rollout, checks);
  }

  public ClusterMemory withRollout(RolloutMemory next) {
    return new ClusterMemory(
        controlPlaneSeen, infrastructureSeen, stageSince, topology, next, checks);
  }

  public ClusterMemory withChecks(CheckMemory next) {
    return new ClusterMemory(
        controlPlaneSeen, infrastructureSeen, stageSince, topology, rollout, next);
  }
}
