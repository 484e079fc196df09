package io.clusterapi.cluster.planning;

import java.util.List;
import java.util.Map;

/**
 * What came of applying a Cluster's topology; remembered with the Cluster.
 *
 * @param state what it was planned from
 * @param generation of the Cluster
 * @param waits whether a later plan may ask for more though nobody changes the topology
 * @param reason of the condition TopologyReconciled while an upgrade is under way; empty if none is
 * @param message the same
 * @param generations of its objects, by {@link TopologyState#key}: a later one is somebody's change
 * @param controlPlanePlan versions still to come
 * @param workersPlan versions still to come
 * @param changes what was created, changed and deleted, and why
 */
public record TopologyOutcome(
    TopologyState state,
    long generation,
    boolean waits,
    String reason,
    String message,
    Map<String, Long> generations,
    List<String> controlPlanePlan,
    List<String> workersPlan,
    List<String> changes) {

  /** What is remembered: no changes, and the objects that this service has heard of by now. */
  TopologyOutcome heardOf(Map<String, Long> objects) {
    return new TopologyOutcome(
        new TopologyState(state.declared(), state.surroundings(), objects),
        generation,
        waits,
        reason,
        message,
        generations,
        controlPlanePlan,
        workersPlan,
        List.of());
  }
}
