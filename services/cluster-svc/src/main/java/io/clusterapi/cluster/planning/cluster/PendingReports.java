package io.clusterapi.cluster.planning.cluster;

import io.clusterapi.cluster.planning.state.ClusterSummary;
import io.clusterapi.cluster.planning.topology.TopologyOutcome;
import io.clusterapi.cluster.planning.topology.TopologyState;
import io.clusterapi.loop.plan.CountedGenerations;
import io.clusterapi.model.conditions.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The objects of a topology report a moment after they were applied. Until then the Cluster's
 * conditions describe the earlier state, and GitOps tools would take the change as complete.
 */
final class PendingReports {
  private static final String TYPE = "RollingOut";

  private PendingReports() {}

  /**
   * Turns NotRollingOut into Unknown while a report is due. Other conditions pass.
   *
   * @param applied null without a topology
   */
  static Condition qualify(Condition reported, TopologyOutcome applied, ClusterSummary summary) {
    if (applied == null || !reported.getReason().equals("Not" + TYPE)) {
      return reported;
    }
    return findDue(applied, summary)
        .map(key ->
            Conditions.of(
                TYPE,
                Conditions.UNKNOWN,
                TYPE + "Unknown",
                "Waiting for "
                    + TopologyState.withoutUid(key)
                    + " to report its status after the change"))
        .orElse(reported);
  }

  /** The key of an object that has not reported on its change. */
  static Optional<String> findDue(TopologyOutcome applied, ClusterSummary summary) {
    Optional<Map<String, Long>> counted =
        summary.workers().flatMap(workers -> CountedGenerations.read(workers.getConditions()));
    Map<String, Long> wanted = new TreeMap<>(applied.generations());
    if (applied.reason().isEmpty()) {
      // This plan has applied all workers that stay. The summary leaves out those that go.
      applied.state().objects().keySet().stream()
          .filter(PendingReports::isWorkers)
          .forEach(key -> wanted.putIfAbsent(key, 0L));
    }
    return wanted.keySet().stream()
        .filter(key ->
            isWorkers(key)
                ? counted
                    .filter(all -> lags(all.getOrDefault(uid(key), 0L), wanted.get(key)))
                    .isPresent()
                : controlPlaneLags(summary, uid(key), wanted.get(key)))
        .findFirst();
  }

  private static boolean lags(long counted, long wanted) {
    return wanted == 0 ? counted > 0 : counted < wanted;
  }

  /** A foreign control plane may name no generation. */
  private static boolean controlPlaneLags(ClusterSummary summary, String uid, long wanted) {
    return summary.controlPlane().stream()
        .filter(plane -> plane.getMeta().getUid().equals(uid))
        .flatMap(plane -> plane.getConditions().stream())
        .filter(condition -> condition.getType().equals(TYPE))
        .anyMatch(condition ->
            condition.getObservedGeneration() > 0 && condition.getObservedGeneration() < wanted);
  }

  private static boolean isWorkers(String key) {
    return key.startsWith("MachineDeployment ") || key.startsWith("MachinePool ");
  }

  private static String uid(String key) {
    return key.substring(key.indexOf('/') + 1);
  }
}
