package io.clusterapi.cluster.planning.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.cluster.planning.ClusterWorld;
import io.clusterapi.cluster.planning.check.CheckResult.Finding;
import io.clusterapi.cluster.planning.rollout.RolloutStep;
import io.clusterapi.cluster.planning.topology.ClusterMemory;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.MachineDeploymentDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.loop.runtime.TestCluster.Reconciliation;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.operations.WorkloadCheck;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.rollout.Checkpoint;
import io.clusterapi.rollout.Checkpoint.Stage;
import io.clusterapi.rollout.Clearance;
import io.clusterapi.rollout.RolloutReport;
import io.clusterapi.rollout.RolloutReport.State;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CheckStepTest {
  private static final Duration STABLE_FOR = Duration.ofSeconds(30);
  private static final String RULE =
      "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"expression\":\"true\"}";

  private final ClusterWorld world = new ClusterWorld();
  private CheckRequest request;
  private Optional<Instant> wake;
  private Instant passingSince;

  @BeforeEach
  void aCheckPasses() {
    world.create();
    world.infrastructure(true, "host");
    world.controlPlane(true, true);
    world.link(true, world.cluster.now());
    check("web", 1, "");
    plan();
    assertThat(world.reason(Clearance.CONDITION)).isEqualTo("WorkloadsUnknown");
    pass();
  }

  @Test
  void anIdleClusterNeverWakesAndAsksForNoList() {
    assertThat(world.isTrue(Clearance.CONDITION)).isTrue();
    assertThat(wake).isEmpty();
    assertThat(request.readAfter()).isNull();
    assertThat(clearance()).isEqualTo(Clearance.NONE);
  }

  @Test
  void eachStepNeedsAListFromAfterThePreviousOneAndItsStableTime() {
    for (String token : List.of("first", "second")) {
      report("a", "v2", token, Stage.Ready);
      Instant stable = world.cluster.now().plus(STABLE_FOR);
      assertThat(clearance().tokens()).isEmpty();
      assertThat(wake).contains(stable);

      advance(STABLE_FOR);
      assertThat(clearance().tokens()).as("with the earlier result").isEmpty();
      assertThat(request.readAfter()).isEqualTo(stable);

      pass();
      assertThat(clearance().tokens()).containsExactly(token);
    }
  }

  @Test
  void aFailureWithdrawsTheClearanceAndRestartsTheStableTime() {
    clear("a", "v2", "t1");
    fail(true);
    assertThat(clearance().tokens()).isEmpty();
    assertThat(world.reason("RollingOut")).isEqualTo("RolloutHeld");
    assertThat(world.message("RollingOut")).endsWith("WorkloadCheck web, spec.rules[0]: Pod a/b");

    advance(Duration.ofHours(1));
    pass();
    assertThat(clearance().tokens()).isEmpty();
    awaitStable();
    assertThat(clearance().tokens()).containsExactly("t1");
  }

  @Test
  void anUnknownResultAndOneForOtherRulesClearNothing() {
    clear("a", "v2", "t1");
    fail(false);
    assertThat(world.reason(Clearance.CONDITION)).isEqualTo("WorkloadsUnknown");
    assertThat(clearance().tokens()).isEmpty();

    pass();
    check("web", 2, "");
    advance(STABLE_FOR);
    assertThat(world.reason(Clearance.CONDITION)).isEqualTo("WorkloadsUnknown");
    assertThat(clearance().tokens()).isEmpty();
  }

  @Test
  void ownersTakeTurnsAndOneThatDoesNotMoveLosesItsTurn() {
    report("b", "v2", "b1", Stage.Ready);
    clear("a", "v2", "a1");
    assertThat(clearance().tokens()).containsExactly("a1");

    advance(ClearanceRound.TURN);
    assertThat(clearance().tokens()).isEmpty();
    awaitStable();
    assertThat(clearance().tokens()).containsExactly("b1");

    report("b", "v2", "b2", Stage.Replacing);
    awaitStable();
    assertThat(clearance().tokens()).isEmpty();
  }

  @Test
  void aPauseWithdrawsTheClearanceAndItsEndNeedsANewList() {
    clear("a", "v2", "t1");
    setPaused(true);
    assertThat(clearance().tokens()).isEmpty();
    setPaused(false);
    assertThat(clearance().tokens()).isEmpty();
    awaitStable();
    assertThat(clearance().tokens()).containsExactly("t1");
  }

  /** A restored management plane has the stored objects and memories, but no observation. */
  @Test
  void aStoredResultClearsNothing() {
    clear("a", "v2", "t1");
    Clearance stored = clearance();
    world.cluster.notice("uid-c1", new CheckResult(List.of(), List.of(), Instant.MIN, null));
    advance(ClearanceRound.TURN);

    assertThat(stored.permits("t1", world.cluster.now())).isFalse();
    assertThat(clearance().tokens()).isEmpty();
  }

  @Test
  void theRevertOfACompletedChangeDoesNotWaitButAnotherEditDoes() {
    clear("a", "v2", "t1");
    publish("a", Map.of());
    advance(Duration.ofHours(1));
    fail(true);

    report("a", "v3", "t2", Stage.Ready);
    assertThat(clearance().tokens()).isEmpty();
    report("a", "v1", "t3", Stage.Ready);
    assertThat(clearance().tokens()).containsExactly("t3");
  }

  @Test
  void aFailureLongAfterAChangeIsNotBlamedOnIt() {
    clear("a", "v2", "t1");
    publish("a", Map.of());
    advance(ClearanceRound.SUSPICION);
    fail(true);

    report("a", "v1", "t2", Stage.Ready);
    assertThat(clearance().tokens()).isEmpty();
  }

  @Test
  void onlyALaterChangeCorrectsAndOnlyAfterTheTimeThatTheCheckAllows() {
    check("web", 1, "\"correctionsAfter\":\"1h\",");
    plan();
    pass();
    Instant start = world.cluster.now();
    clear("a", "v2", "t1");
    fail(true);
    report("a", "v3", "t2", Stage.Ready);
    assertThat(clearance().suspectSince()).isNull();
    assertThat(wake).contains(world.cluster.now().plus(Duration.ofHours(1)));

    advance(Duration.ofHours(1));
    assertThat(clearance().suspectSince()).isEqualTo(start);
    assertThat(clearance().tokens()).isEmpty();

    fail(false);
    assertThat(clearance().suspectSince()).as("with an unknown result").isNull();
  }

  @Test
  void aFailedChangeDoesNotCorrectItself() {
    check("web", 1, "\"correctionsAfter\":\"1h\",");
    plan();
    pass();
    clear("a", "v2", "t1");
    fail(true);
    advance(Duration.ofDays(30));
    assertThat(clearance().suspectSince()).isNull();
  }

  @Test
  void withoutCorrectionsAfterNoLaterChangeCorrects() {
    clear("a", "v2", "t1");
    fail(true);
    report("a", "v3", "t2", Stage.Ready);
    advance(Duration.ofDays(30));
    assertThat(clearance().suspectSince()).isNull();
  }

  @Test
  void aBegunUpgradeOfTheControlPlaneContinuesOnlyWhileAWorkerIsMissing() {
    world.workers(DeletionStage.NONE, 2);
    fail(true);
    world.annotateControlPlane(annotations("v2", "v1.36.0", "cp", Stage.Ready));
    plan();
    assertThat(clearance().tokens()).isEmpty();

    WorkersObserved workers =
        WorkersObserved.newBuilder(world.cluster.view(WorkersObserved.class).orElseThrow()).build();
    workers.getWorkers().setReplicas(1);
    world.cluster.publish(workers);
    plan();
    assertThat(clearance().tokens()).containsExactly("cp");
  }

  @Test
  void tooManyRulesAreUnknownAndNotWatched() {
    check("more", 16, "");
    plan();
    assertThat(world.message(Clearance.CONDITION)).contains("17 rules", "the limit is 16");
    assertThat(request).isNull();
  }

  @Test
  void aDeletedCheckLeavesNothingThatAnEarlierReleaseDoesNotKnow() {
    clear("a", "v2", "t1");
    world.cluster.delete(world.cluster.get(WorkloadCheck.class, "web"));
    plan();

    assertThat(request).isNull();
    assertThat(RolloutStep.stateOf(world.cluster())).isEmpty();
    assertThat(Clearance.of(world.cluster().getMetadata().getAnnotations())).isEmpty();
    assertThat(Conditions.has(world.cluster().getStatus().conditions, Clearance.CONDITION))
        .isFalse();
    assertThat(
            Mapper.valueToTree(world.cluster.memory(world.cluster(), ClusterMemory.class).get())
                .has("checks"))
        .isFalse();
  }

  private void check(String name, int rules, String more) {
    world.cluster.put(
        ClusterWorld.read(
            """
            {"apiVersion":"operations.clusterapi.io/v1alpha1","kind":"WorkloadCheck",
             "metadata":{"name":"%s","namespace":"default"},
             "spec":{%s"clusterSelector":{"matchLabels":{"cni":"calico"}},"rules":%s}}
            """
                .formatted(name, more, Collections.nCopies(rules, RULE)),
            WorkloadCheck.class));
  }

  private void clear(String owner, String target, String token) {
    report(owner, target, token, Stage.Ready);
    awaitStable();
    assertThat(clearance().tokens()).contains(token);
  }

  private void awaitStable() {
    advance(STABLE_FOR);
    pass();
  }

  private void pass() {
    passingSince = passingSince == null ? world.cluster.now() : passingSince;
    observe(List.of());
  }

  private void fail(boolean known) {
    passingSince = null;
    observe(List.of(new Finding(request.rules().getFirst(), known, "Pod a/b")));
  }

  private void observe(List<Finding> findings) {
    world.cluster.notice(
        "uid-c1", new CheckResult(request.rules(), findings, world.cluster.now(), passingSince));
    plan();
  }

  private void report(String name, String target, String token, Stage stage) {
    publish(name, annotations(target, null, token, stage));
  }

  private static Map<String, String> annotations(
      String target, String version, String token, Stage stage) {
    return Map.of(
        RolloutAnnotations.REPORT,
        Mapper.valueToTree(
                new RolloutReport(State.Rolling, target, null, 3, version, null, "v1", true, false))
            .toString(),
        RolloutAnnotations.CHECKPOINT,
        Mapper.valueToTree(new Checkpoint(token, stage)).toString());
  }

  private void publish(String name, Map<String, String> annotations) {
    Meta meta = ClusterWorld.meta("MachineDeployment", name);
    meta.setAnnotations(new HashMap<>(annotations));
    world.cluster.publish(
        MachineDeploymentDesired.newBuilder().setMeta(meta).setReplicas(3).build());
    plan();
  }

  private void setPaused(boolean paused) {
    Cluster cluster = Mapper.copy(world.cluster(), Cluster.class);
    cluster.getSpec().paused = paused;
    world.cluster.put(cluster);
    plan();
  }

  private void advance(Duration time) {
    world.cluster.advance(time);
    world.link(true, world.cluster.now());
    plan();
  }

  private Clearance clearance() {
    return Clearance.of(world.cluster().getMetadata().getAnnotations()).orElseThrow();
  }

  /** An object's own change does not plan it again, so only a wake-up may lead to a second plan. */
  private void plan() {
    Reconciliation planned = world.reconcile();
    if (planned.nextWake().equals(Optional.of(world.cluster.now()))) {
      planned = world.reconcile();
    }
    wake = planned.wakes().get("uid-c1");
    request =
        (CheckRequest)
            planned.watchRequests().getOrDefault("uid-c1", Map.of()).get(CheckRequest.WATCH);
    assertThat(world.cluster.faults()).isEmpty();
    assertThat(world.reconcile().isIdle()).isTrue();
  }
}
