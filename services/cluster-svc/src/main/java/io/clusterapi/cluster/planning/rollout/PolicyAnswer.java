package io.clusterapi.cluster.planning.rollout;

import io.clusterapi.cluster.planning.topology.TopologyStep;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterClass;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.operations.RolloutPolicySpec;
import io.clusterapi.model.operations.RolloutPolicyStatus;
import io.clusterapi.model.rollout.RolloutControls;
import io.clusterapi.model.rollout.Rollouts;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * All that the policies say to one Cluster. It stays equal while other Clusters take their turns.
 *
 * @param stages the Cluster's stage, by key of each policy that selects it
 * @param ticket of its permit; empty without one
 * @param paused false without a permit, so that a pause wakes no held Cluster
 * @param released the id of the change that a user has released; empty for none
 * @param refresh empty unless the policy sets a maximum age or pins images
 */
record PolicyAnswer(
    Optional<String> named,
    Map<String, String> stages,
    Optional<String> ticket,
    boolean repair,
    boolean paused,
    Optional<String> released,
    Optional<RefreshRules> refresh) {
  static PolicyAnswer ask(Cluster cluster, ClusterSnapshot snapshot) {
    ObjectMeta own = cluster.getMetadata();
    Optional<String> named =
        Rollouts.findNamed(
            own, TopologyStep.findClass(cluster, snapshot).map(ClusterClass::getMetadata));
    String home = named.map(key -> key.substring(0, key.indexOf('/'))).orElse(own.getNamespace());
    // The question outlives the plan, so it must not hold the Cluster.
    String namespace = own.getNamespace();
    String name = own.getName();
    Map<String, String> labels = own.getLabels() == null ? Map.of() : Map.copyOf(own.getLabels());
    return snapshot.sharedAnswer(
        RolloutPolicy.class,
        Set.copyOf(List.of(namespace, home)),
        policies -> of(policies, FleetCluster.metadata(namespace, name, labels), named));
  }

  private static PolicyAnswer of(
      List<RolloutPolicy> policies, ObjectMeta cluster, Optional<String> named) {
    Map<String, String> stages = new TreeMap<>();
    Optional<RolloutPolicyStatus.Permit> permit = Optional.empty();
    boolean paused = false;
    Optional<String> released = Optional.empty();
    Optional<RefreshRules> refresh = Optional.empty();
    String entry = Rollouts.key(cluster) + "=";
    for (RolloutPolicy policy : policies) {
      Optional<RolloutPolicySpec.Stage> stage = Rollouts.findStage(policy, cluster, named);
      if (stage.isPresent()) {
        stages.put(Rollouts.key(policy.getMetadata()), stage.get().name);
        permit =
            FleetRound.permitsOf(policy).stream()
                .filter(one ->
                    cluster.getName().equals(one.name)
                        && cluster.getNamespace().equals(one.namespace))
                .findFirst();
        refresh = RefreshRules.of(policy, stage.get());
        paused = permit.isPresent() && RolloutControls.isPaused(policy);
        released =
            RolloutControls.releases(policy).stream()
                .filter(one -> one.startsWith(entry))
                .map(one -> one.substring(entry.length()))
                .findFirst();
      }
    }
    return new PolicyAnswer(
        named,
        Map.copyOf(stages),
        permit.map(one -> one.ticket),
        permit.map(one -> one.repair).orElse(false),
        paused,
        released,
        refresh);
  }

  boolean governs() {
    return named.isPresent() || !stages.isEmpty();
  }
}
