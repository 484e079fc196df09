package io.clusterapi.rollout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.operations.RolloutPolicyStatus;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.model.rollout.RolloutControls;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Where some Clusters and RolloutPolicies stand, each by {@code NAMESPACE/NAME}. The gateway serves
 * this to the web UI and to clusterctl.
 *
 * @param policies also those of the Clusters, as they were when their states were computed
 */
public record RolloutStates(Map<String, OfCluster> clusters, Map<String, OfPolicy> policies) {
  /** How many Clusters and policies one request may name. */
  public static final int MAX_NAMES = 500;

  /**
   * @param waiting null unless a change waits
   * @param unfinished whether the Cluster has a change, or an edit that nobody has planned yet
   */
  public record OfCluster(Standing standing, RolloutWait waiting, boolean unfinished) {}

  /**
   * @param marks an opaque text for each Cluster that the policy skips or lists as a problem. A
   *     change of the policy affects only the Clusters whose text changes.
   */
  public record OfPolicy(PolicyState summary, Map<String, String> marks) {}

  /**
   * The state of one Cluster and of its policy.
   *
   * @param policies as for {@link Collector}
   */
  public static RolloutStates of(
      JsonNode cluster, Function<String, Optional<ObjectNode>> policies) {
    Collector collector = new Collector(policies);
    collector.addCluster(cluster);
    return collector.states();
  }

  /** Computes the states one object at a time, and keeps no Cluster. */
  public static final class Collector {
    private record Policy(RolloutPolicy object, Set<String> skips) {}

    private final Function<String, Optional<ObjectNode>> source;
    private final Map<String, Optional<Policy>> read = new HashMap<>();
    private final RolloutStates states = new RolloutStates(new TreeMap<>(), new TreeMap<>());

    /**
     * @param source finds a policy by {@code NAMESPACE/NAME}, if the user may read it
     */
    public Collector(Function<String, Optional<ObjectNode>> source) {
      this.source = source;
    }

    public void addCluster(JsonNode cluster) {
      Standing own = Standing.of(cluster).withTopologyOf(cluster);
      Standing standing =
          Optional.of(own.policy())
              .filter(key -> !key.isEmpty())
              .flatMap(this::find)
              .map(policy -> own.under(policy.object(), policy.skips()))
              .orElse(own);
      String state = cluster.at("/metadata/annotations").path(RolloutAnnotations.STATE).asText();
      RolloutWait waiting =
          ClusterRollout.of(state.isEmpty() ? null : Map.of(RolloutAnnotations.STATE, state))
              .map(ClusterRollout::inFront)
              .map(ClusterRollout::waiting)
              .orElse(null);
      boolean unfinished = own.state() != Standing.State.UpToDate || isUnplanned(cluster);
      states.clusters().put(own.cluster(), new OfCluster(standing, waiting, unfinished));
    }

    public void addPolicy(String key) {
      find(key);
    }

    public RolloutStates states() {
      return states;
    }

    private Optional<Policy> find(String key) {
      return read.computeIfAbsent(key, _ -> source.apply(key).map(tree -> add(key, tree)));
    }

    private Policy add(String key, ObjectNode tree) {
      RolloutPolicy policy = Mapper.fromTree(tree, RolloutPolicy.class);
      Set<String> skips = RolloutControls.skips(policy);
      Map<String, String> marks = new TreeMap<>();
      skips.forEach(entry -> marks.merge(entry.split("=", 2)[0], entry, String::concat));
      if (policy.getStatus() != null && policy.getStatus().problems != null) {
        for (RolloutPolicyStatus.Problem one : policy.getStatus().problems) {
          marks.merge(one.namespace + "/" + one.name, one.reason + one.message, String::concat);
        }
      }
      states.policies().put(key, new OfPolicy(PolicyState.of(policy), marks));
      return new Policy(policy, skips);
    }

    private static boolean isUnplanned(JsonNode cluster) {
      return cluster.at("/status/observedGeneration").asLong()
              < cluster.at("/metadata/generation").asLong()
          && !Conditions.isTrue(Conditions.read(cluster), "Paused");
    }
  }
}
