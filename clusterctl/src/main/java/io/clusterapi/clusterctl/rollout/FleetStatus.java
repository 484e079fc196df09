package io.clusterapi.clusterctl.rollout;

import io.clusterapi.rollout.PolicyState;
import io.clusterapi.rollout.PolicyState.State;
import io.clusterapi.rollout.RolloutStates;
import io.clusterapi.rollout.Standing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The answer of {@code rollout status}. Pure.
 *
 * @param clusters the most urgent first
 */
public record FleetStatus(State state, List<PolicyState> policies, List<Standing> clusters) {

  /**
   * The policies and Clusters of a namespace, with the policies and Clusters that they are bound
   * to.
   *
   * @param namespace empty for all
   * @param only the name of one policy; empty for all, and for the Clusters without one
   */
  public static FleetStatus of(RolloutStates fleet, String namespace, String only) {
    Predicate<String> inside = key -> namespace.isEmpty() || key.startsWith(namespace + "/");
    Predicate<String> chosen =
        key -> inside.test(key) && (only.isEmpty() || key.endsWith("/" + only));
    List<Standing> clusters = new ArrayList<>();
    Set<State> states = EnumSet.of(State.Complete);
    for (RolloutStates.OfCluster cluster : fleet.clusters().values()) {
      Standing standing = cluster.standing();
      if (chosen.test(standing.policy()) || (only.isEmpty() && inside.test(standing.cluster()))) {
        clusters.add(standing);
        if (standing.state() != Standing.State.Skipped && cluster.unfinished()) {
          states.add(State.InProgress);
        }
      }
    }
    clusters.sort(Comparator.comparing(Standing::state));
    Set<String> bound = clusters.stream().map(Standing::policy).collect(Collectors.toSet());
    List<PolicyState> policies =
        fleet.policies().keySet().stream()
            .filter(chosen.or(bound::contains))
            .map(key -> fleet.policies().get(key).summary())
            .toList();
    policies.forEach(policy -> states.add(policy.state()));
    return new FleetStatus(Collections.max(states), policies, clusters);
  }
}
