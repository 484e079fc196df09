package io.clusterapi.clusterctl.rollout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.waiting.ApiWaitSource;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.conditions.Fault;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.rollout.Rollouts;
import io.clusterapi.rollout.Standing;
import io.clusterapi.waiting.Need;
import io.clusterapi.waiting.Wait;
import io.clusterapi.waiting.Waits;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the most urgent Clusters of a rollout wait for. It reads again only after a change or a
 * deadline.
 */
public final class FleetWaits {
  private static final int MOST = 3;

  private final ApiClient api;
  private final InstantSource clock;

  /** The last answers, by the Cluster and the policy from which they came. */
  private Map<List<ObjectNode>, Wait> known = Map.of();

  public FleetWaits(ApiClient api, InstantSource clock) {
    this.api = api;
    this.clock = clock;
  }

  /** The answers by {@code NAMESPACE/NAME}. One Cluster stands for all that are held alike. */
  public Map<String, Wait> find(FleetStatus status, Fleet fleet) {
    Map<List<ObjectNode>, Wait> fresh = new HashMap<>();
    Map<String, Wait> waits = new LinkedHashMap<>();
    for (Standing standing : choose(status, fleet)) {
      Optional<ObjectNode> cluster = fleet.find(Fleet.CLUSTER, standing.cluster());
      if (cluster.isEmpty()) {
        continue;
      }
      List<ObjectNode> inputs =
          fleet
              .find(Fleet.POLICY, standing.policy())
              .map(policy -> List.of(cluster.get(), policy))
              .orElse(List.of(cluster.get()));
      Wait wait =
          known.containsKey(inputs) && !hasExpired(known.get(inputs))
              ? known.get(inputs)
              : Waits.find(
                  cluster.get(), new ApiWaitSource(api, inputs, Set.of()), clock.instant());
      fresh.put(inputs, wait);
      boolean echoes =
          wait.object().startsWith("RolloutPolicy/")
              && waits.values().stream().anyMatch(told -> told.next().equals(wait.next()));
      if (wait.need() != Need.Nothing && !echoes) {
        waits.put(standing.cluster(), wait);
      }
    }
    known = fresh;
    return waits;
  }

  private boolean hasExpired(Wait wait) {
    return !wait.overdue()
        && !wait.deadline().isEmpty()
        && clock.instant().isAfter(Instant.parse(wait.deadline()));
  }

  private static List<Standing> choose(FleetStatus status, Fleet fleet) {
    Map<String, RolloutPolicy> policies = fleet.policies();
    Set<List<Object>> holds = new HashSet<>();
    return status.clusters().stream()
        .filter(one -> one.state() != Standing.State.UpToDate || failsGate(one, policies, fleet))
        .sorted(
            Comparator.comparing((Standing one) -> !hasFault(one, fleet))
                .thenComparing(one -> one.state() == Standing.State.Held))
        .filter(one ->
            one.message().isEmpty() || holds.add(List.of(one.policy(), one.stage(), one.message())))
        .limit(MOST)
        .toList();
  }

  private static boolean hasFault(Standing standing, Fleet fleet) {
    return fleet
        .find(Fleet.CLUSTER, standing.cluster())
        .filter(cluster -> Conditions.has(Conditions.read(cluster), Fault.TYPE))
        .isPresent();
  }

  /** Whether a Cluster without a change keeps its running rollout from going on. */
  private static boolean failsGate(
      Standing standing, Map<String, RolloutPolicy> policies, Fleet fleet) {
    RolloutPolicy policy = policies.get(standing.policy());
    if (policy == null
        || policy.getStatus() == null
        || Conditions.isTrue(policy.getStatus().conditions, "Ready")) {
      return false;
    }
    return fleet.find(Fleet.CLUSTER, standing.cluster()).map(Conditions::read).stream()
        .anyMatch(conditions ->
            Rollouts.gates(policy.getSpec()).entrySet().stream()
                .anyMatch(
                    gate -> !Conditions.status(conditions, gate.getKey()).equals(gate.getValue())));
  }
}
