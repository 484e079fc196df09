package io.clusterapi.cluster.planning.check;

import io.clusterapi.cluster.planning.check.CheckResult.Finding;
import io.clusterapi.cluster.planning.state.CheckMemory;
import io.clusterapi.cluster.planning.state.ClusterSummary;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.model.check.CheckRule;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.ClusterStatus;
import io.clusterapi.model.operations.WorkloadCheck;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.clusterapi.rollout.Clearance;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Plans the WorkloadChecks of a Cluster: their watches, its condition and its clearance. */
public final class CheckStep {
  private static final int MAX_FINDINGS = 5;

  private final Cluster cluster;
  private final ClusterSnapshot snapshot;
  private final ResourcePlan.Builder<Cluster> plan;
  private final List<CheckRule> rules;

  public CheckStep(Cluster cluster, ClusterSnapshot snapshot, ResourcePlan.Builder<Cluster> plan) {
    this.cluster = cluster;
    this.snapshot = snapshot;
    this.plan = plan;
    Map<String, String> labels =
        Map.copyOf(Objects.requireNonNullElse(cluster.getMetadata().getLabels(), Map.of()));
    this.rules =
        cluster.isMarkedForDeletion()
            ? List.of()
            : snapshot.sharedAnswer(
                WorkloadCheck.class,
                Set.of(snapshot.namespace()),
                checks -> CheckRule.forCluster(labels, checks));
  }

  /**
   * Runs before the Cluster's rollout is planned. Returns the new memory.
   *
   * @param known null for none, as is the result
   * @param paused a paused Cluster shows its result, but clears nothing
   */
  public CheckMemory plan(CheckMemory known, boolean paused) {
    ClusterStatus status = cluster.getStatus();
    if (rules.isEmpty()) {
      RolloutAnnotations.write(cluster, RolloutAnnotations.CLEARANCE, null);
      if (Conditions.has(status.conditions, Clearance.CONDITION)) {
        status.conditions = Conditions.remove(status.conditions, Clearance.CONDITION);
      }
      return null;
    }
    CheckMemory before = Objects.requireNonNullElse(known, CheckMemory.NOTHING);
    String hash = ChildNames.suffix(10, rules.toString());
    String uid = cluster.getMetadata().getUid();
    Optional<CheckResult> result =
        snapshot.observation(CheckResult.class, uid).filter(found -> found.rules().equals(rules));
    Condition condition =
        result
            .map(CheckStep::describe)
            .orElseGet(() -> describeUnread(hash.equals(before.rules())));
    show(condition);
    Instant failingSince =
        condition.getStatus().equals(Conditions.TRUE)
            ? null
            : Objects.requireNonNullElse(before.failingSince(), snapshot.now());
    CheckMemory memory = new CheckMemory(hash, failingSince, before.round(), before.change());
    ClearanceRound.Outcome outcome =
        paused
            ? new ClearanceRound.Outcome(
                Clearance.NONE, new CheckMemory(hash, failingSince, null, before.change()), null)
            : new ClearanceRound(cluster, snapshot, rules, result, plan).plan(memory, condition);
    RolloutAnnotations.write(cluster, RolloutAnnotations.CLEARANCE, outcome.clearance());
    if (rules.size() <= CheckRule.MAX_PER_CLUSTER) {
      plan.effect(
          new Effect.Observe(
              uid, CheckRequest.WATCH, new CheckRequest(rules, outcome.readAfter())));
    }
    return outcome.memory();
  }

  private void show(Condition condition) {
    ClusterStatus status = cluster.getStatus();
    String last = Conditions.status(status.conditions, Clearance.CONDITION);
    if (Conditions.has(status.conditions, Clearance.CONDITION)
        && !last.equals(condition.getStatus())) {
      plan.because(new Note(CheckReason.valueOf(condition.getReason()), condition.getMessage()));
    }
    status.conditions =
        Conditions.set(
            status.conditions, condition, cluster.getMetadata().getGeneration(), snapshot.now());
  }

  private static Condition describe(CheckResult result) {
    if (result.findings().isEmpty()) {
      return Conditions.of(
          Clearance.CONDITION,
          true,
          CheckReason.WorkloadsHealthy.name(),
          "All rules of " + name(result.rules()) + " pass");
    }
    String message =
        result.findings().stream()
                .sorted(Comparator.comparing(finding -> !finding.known()))
                .limit(MAX_FINDINGS)
                .map(Finding::describe)
                .collect(Collectors.joining("\n"))
            + (result.findings().size() > MAX_FINDINGS
                ? "\n%d more rules do not pass".formatted(result.findings().size() - MAX_FINDINGS)
                : "");
    return result.findings().stream().anyMatch(Finding::known)
        ? Conditions.of(Clearance.CONDITION, false, CheckReason.WorkloadsUnhealthy.name(), message)
        : unknown(message);
  }

  /**
   * After a restart, the stored condition stays until the link has reported, as the link's own
   * state does. It clears no replacement.
   */
  private Condition describeUnread(boolean sameRules) {
    if (rules.size() > CheckRule.MAX_PER_CLUSTER) {
      return unknown(
          "%s: %d rules select this Cluster, but the limit is %d; remove or combine some"
              .formatted(name(rules), rules.size(), CheckRule.MAX_PER_CLUSTER));
    }
    boolean connected = ClusterSummary.of(cluster, snapshot).known().answered();
    return Conditions.get(cluster.getStatus().conditions, Clearance.CONDITION)
        .filter(_ -> sameRules && connected)
        .map(last ->
            Conditions.of(last.getType(), last.getStatus(), last.getReason(), last.getMessage()))
        .orElseGet(() -> unknown(name(rules) + ": the cluster's objects have not been read yet"));
  }

  private static Condition unknown(String message) {
    return Conditions.of(
        Clearance.CONDITION, Conditions.UNKNOWN, CheckReason.WorkloadsUnknown.name(), message);
  }

  private static String name(List<CheckRule> rules) {
    return "WorkloadCheck "
        + rules.stream()
            .map(CheckRule::check)
            .distinct()
            .limit(CheckRule.MAX_PER_CLUSTER + 1L)
            .collect(Collectors.joining(", "));
  }
}
