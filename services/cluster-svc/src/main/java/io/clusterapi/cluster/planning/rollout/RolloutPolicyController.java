package io.clusterapi.cluster.planning.rollout;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.CollectionRequest;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.operations.RolloutPolicyStatus;
import io.clusterapi.model.rollout.RolloutControls;
import io.clusterapi.model.rollout.Rollouts;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides which Clusters of a policy may change (ADR 0060). It is the only writer of the permits,
 * and a Cluster reads its permit only after the commit.
 */
public final class RolloutPolicyController implements Controller<RolloutPolicy> {
  /** The name of the watch request that carries the status to the gauges. */
  public static final String METRICS = "rollout-metrics";

  /**
   * @param approved the fingerprints of the approved, pending changes, by stage
   * @param skips the entries that have had their event
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Memory(Map<String, Set<String>> approved, Set<String> skips) {}

  @Override
  public Class<RolloutPolicy> type() {
    return RolloutPolicy.class;
  }

  @Override
  public boolean isAffectedBy(RolloutPolicy policy, Object change) {
    return change instanceof FleetRequest.Answer answer
        && FleetRequest.of(policy).equals(answer.request());
  }

  /** Whether all Clusters that this generation of the policy found are held. */
  public static boolean isInForce(RolloutPolicy policy) {
    RolloutPolicyStatus status = policy.getStatus();
    return status != null
        && policy.getMetadata().getGeneration().equals(status.observedGeneration)
        && !Progress.of(status).reason().equals(StageReason.Enrolling.name());
  }

  @Override
  public ResourcePlan<RolloutPolicy> plan(RolloutPolicy policy, ClusterSnapshot snapshot) {
    if (policy.getStatus() == null) {
      policy.setStatus(new RolloutPolicyStatus());
    }
    String uid = policy.getMetadata().getUid();
    FleetRequest request = FleetRequest.of(policy);
    ResourcePlan.Builder<RolloutPolicy> plan = ResourcePlan.of(policy);
    snapshot
        .observation(FleetRequest.Answer.class, uid)
        .filter(answer -> request.equals(answer.request()))
        .ifPresent(answer -> planFleet(answer.clusters(), snapshot, plan));
    return plan.effect(new Effect.Observe(uid, CollectionRequest.WATCH, request))
        .effect(new Effect.Observe(uid, METRICS, policy))
        .build();
  }

  private static void planFleet(
      List<FleetCluster> clusters,
      ClusterSnapshot snapshot,
      ResourcePlan.Builder<RolloutPolicy> plan) {
    RolloutPolicy policy = plan.next();
    Instant now = snapshot.now().truncatedTo(ChronoUnit.SECONDS);
    FleetRound round = new FleetRound(plan, now);
    List<StageRound> stages = sortIntoStages(clusters, round);
    Memory before = snapshot.memory(policy, Memory.class).orElse(new Memory(Map.of(), Set.of()));
    Memory memory = new Memory(new TreeMap<>(), RolloutControls.skips(policy));
    memory.skips().stream()
        .filter(entry -> !before.skips().contains(entry))
        .forEach(entry -> round.note(StageReason.Skipped, "the rollout skips " + entry));
    List<StageRefresh> refreshes = new ArrayList<>();
    stages.forEach(stage -> refreshes.add(new StageRefresh(stage, round, refreshes)));
    FleetStatus status = new FleetStatus(round, stages, refreshes, now);
    status.noteStart();
    Optional<String> blocker = Optional.empty();
    List<StageProof> proofs = new ArrayList<>();
    for (int i = 0; i < stages.size(); i++) {
      StageRound stage = stages.get(i);
      String name = stage.status().name;
      memory
          .approved()
          .put(name, stage.takeApproval(before.approved().getOrDefault(name, Set.of()), proofs));
      stage.plan(
          new StageRound.Surroundings(
              status.isStopped(), blocker, proofs, status.isAwaited(i), stages.subList(0, i)));
      if (RolloutPolicyStatus.Phase.Complete.name().equals(stage.status().phase)) {
        proofs.add(stage.proof());
      } else {
        blocker = blocker.or(() -> Optional.of(name));
      }
    }
    AgeBudget budget =
        new AgeBudget(stages.stream().flatMap(stage -> stage.all().stream()).toList(), round);
    for (int i = 0; i < stages.size(); i++) {
      String name = stages.get(i).status().name;
      memory
          .approved()
          .get(name)
          .addAll(refreshes.get(i).plan(before.approved().getOrDefault(name, Set.of()), budget));
    }
    status.write();
    plan.effect(new Effect.Remember(policy, memory));
  }

  private static List<StageRound> sortIntoStages(List<FleetCluster> clusters, FleetRound round) {
    Map<String, List<FleetCluster>> byStage = new HashMap<>();
    for (FleetCluster cluster : clusters) {
      Rollouts.findStage(
              round.policy(),
              FleetCluster.metadata(cluster.namespace(), cluster.name(), cluster.labels()),
              Optional.ofNullable(cluster.member().named))
          .ifPresent(
              stage -> byStage.computeIfAbsent(stage.name, _ -> new ArrayList<>()).add(cluster));
    }
    return round.policy().getSpec().stages.stream()
        .map(stage -> new StageRound(stage, byStage.getOrDefault(stage.name, List.of()), round))
        .toList();
  }
}
