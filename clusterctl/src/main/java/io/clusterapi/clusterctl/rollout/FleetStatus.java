package io.clusterapi.clusterctl.rollout;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.operations.RolloutPolicyStatus;
import io.clusterapi.model.rollout.RolloutControls;
import io.clusterapi.model.rollout.Rollouts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The answer of {@code rollout status}. Pure.
 *
 * @param clusters the most urgent first
 */
public record FleetStatus(State state, List<Policy> policies, List<Standing> clusters) {

  /** From the best to the worst. The names are those of the output. */
  public enum State {
    Complete,
    InProgress,
    Paused,
    AwaitingApproval,
    Stopped
  }

  /**
   * @param name {@code NAMESPACE/NAME}
   */
  public record Policy(
      String name,
      State state,
      String reason,
      String message,
      List<RolloutPolicyStatus.Stage> stages,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String warning) {}

  /**
   * The policies and Clusters of a namespace, with the policies and Clusters that they are bound
   * to.
   *
   * @param namespace empty for all
   * @param only the name of one policy; empty for all, and for the Clusters without one
   */
  public static FleetStatus of(Fleet fleet, String namespace, String only) {
    Predicate<String> inside = key -> namespace.isEmpty() || key.startsWith(namespace + "/");
    Predicate<String> chosen =
        key -> inside.test(key) && (only.isEmpty() || key.endsWith("/" + only));
    Map<String, RolloutPolicy> all = fleet.policies();
    List<Standing> clusters = new ArrayList<>();
    Set<State> states = EnumSet.of(State.Complete);
    for (ObjectNode cluster : fleet.clusters()) {
      Standing own = Standing.of(cluster).withTopologyOf(cluster);
      if (chosen.test(own.policy()) || (only.isEmpty() && inside.test(own.cluster()))) {
        Standing standing = all.containsKey(own.policy()) ? own.under(all.get(own.policy())) : own;
        clusters.add(standing);
        if (standing.state() != Standing.State.Skipped
            && (own.state() != Standing.State.UpToDate || isUnplanned(cluster))) {
          states.add(State.InProgress);
        }
      }
    }
    clusters.sort(Comparator.comparing(Standing::state));
    Set<String> bound = clusters.stream().map(Standing::policy).collect(Collectors.toSet());
    List<Policy> policies =
        all.keySet().stream()
            .filter(chosen.or(bound::contains))
            .map(key -> summarize(all.get(key)))
            .toList();
    policies.forEach(policy -> states.add(policy.state()));
    return new FleetStatus(Collections.max(states), policies, clusters);
  }

  private static boolean isUnplanned(JsonNode cluster) {
    return cluster.at("/status/observedGeneration").asLong()
            < cluster.at("/metadata/generation").asLong()
        && !Conditions.isTrue(Conditions.read(cluster), "Paused");
  }

  private static Policy summarize(RolloutPolicy policy) {
    Progress progress = Progress.of(policy.getStatus());
    return new Policy(
        Rollouts.key(policy.getMetadata()),
        stateOf(policy, progress),
        progress.reason(),
        progress.message(),
        Fleet.stages(policy),
        policy.getStatus() == null
            ? ""
            : Conditions.message(policy.getStatus().conditions, Rollouts.GATES_KNOWN));
  }

  private static State stateOf(RolloutPolicy policy, Progress progress) {
    if (policy.getStatus() == null
        || !Objects.equals(
            policy.getStatus().observedGeneration, policy.getMetadata().getGeneration())) {
      return State.InProgress;
    }
    if (progress.isStalled()) {
      return State.Stopped;
    }
    if (RolloutControls.isPaused(policy)) {
      return State.Paused;
    }
    if (Fleet.stages(policy).stream().anyMatch(FleetStatus::awaitsApproval)) {
      return State.AwaitingApproval;
    }
    return progress.isReady() ? State.Complete : State.InProgress;
  }

  static boolean awaitsApproval(RolloutPolicyStatus.Stage stage) {
    return RolloutPolicyStatus.Phase.AwaitingApproval.name().equals(stage.phase);
  }
}
