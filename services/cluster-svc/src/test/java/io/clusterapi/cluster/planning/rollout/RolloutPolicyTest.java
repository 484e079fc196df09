package io.clusterapi.cluster.planning.rollout;

import static io.clusterapi.cluster.planning.rollout.FleetWorld.BAD;
import static io.clusterapi.cluster.planning.rollout.FleetWorld.SICK;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.cluster.planning.ClusterWorld;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.operations.MaintenanceWindow;
import io.clusterapi.model.operations.PreflightWaiver;
import io.clusterapi.model.operations.RolloutPolicy;
import io.clusterapi.model.operations.RolloutPolicySpec;
import io.clusterapi.model.operations.UpgradeCheck;
import io.clusterapi.model.rollout.RolloutControls;
import io.clusterapi.model.rollout.Rollouts;
import io.clusterapi.rollout.StageMember;
import io.clusterapi.safety.Coverage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RolloutPolicyTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration DAY = Duration.ofDays(1);

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aBadChangeStopsAtTheCanariesAndAGoodOneReachesAll(long seed) {
    FleetWorld fleet = new FleetWorld(seed, "a1", "a2", "b1", "b2", "b3", "b4", "c1");
    assertThat(fleet.progress().isReady()).isTrue();
    fleet.members.get("c1").wakes = 0;

    fleet.want(BAD);
    fleet.pass(DAY);
    assertThat(fleet.progress().isStalled()).isTrue();
    assertThat(fleet.progress().message())
        .startsWith("stopped in stage a: Cluster default/a1 did not finish within 2h");
    assertThat(fleet.members.get("c1").world.message("RollingOut"))
        .endsWith("waits for its turn in stage c of RolloutPolicy default/fleet");

    fleet.want("v1");
    fleet.pass(HOUR);
    assertThat(fleet.running("v1")).hasSize(7);
    assertThat(fleet.progress().isReady()).isTrue();

    fleet.want("v2");
    fleet.pass(HOUR.minusSeconds(1));
    assertThat(fleet.touched()).containsExactly("a1", "a2");
    assertThat(fleet.members.get("c1").wakes).isZero();
    fleet.pass(Duration.ofSeconds(1));
    assertThat(fleet.running("v2")).hasSize(7);
    assertThat(fleet.members.get("c1").wakes).as("its permit came and went").isEqualTo(2);
    assertThat(fleet.policy().getStatus().permits).isNull();
    assertThat(fleet.events)
        .containsSubsequence(
            "RolloutStarted",
            "Permitted",
            "DeadlineExceeded",
            "RolloutFailed",
            "RolloutContinued",
            "RolloutCompleted",
            "RolloutStarted",
            "ClusterUpdated",
            "StageSoaking",
            "StageComplete",
            "RolloutCompleted");
  }

  @ParameterizedTest
  @CsvSource({"bad,v1", "bad,v2", "sick,v1", "sick,v2"})
  void aRevertOrAFixCuresFailedClustersWithoutApprovalOrPreflight(String broken, String cure) {
    FleetWorld fleet = new FleetWorld(1, "a1", "a2", "a3");
    fleet.want(broken);
    fleet.pass(DAY);
    List<String> victims = fleet.touched();
    assertThat(victims).hasSize(2);
    assertThat(fleet.policy().getStatus().problems)
        .extracting(problem -> problem.reason)
        .containsOnly(broken.equals(SICK) ? "GateFailed" : "DeadlineExceeded");
    fleet.editPolicy(policy -> policy.getSpec().stages.getFirst().approval = Rollouts.MANUAL);
    fleet.members.values().forEach(RolloutPolicyTest::requirePreflight);

    fleet.want(cure);

    assertThat(fleet.running(cure)).containsAll(victims);
    assertThat(fleet.touched()).isEqualTo(victims);
    assertThat(fleet.progress().isStalled()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"bad,v1,PT5M", "bad,v1,P1D", "bad,v2,PT5M", "sick,v1,P1D", "sick,v2,P1D"})
  void aCureOfTheCanariesAloneLetsNoOtherClusterTakeTheBadChange(
      String broken, String cure, Duration untilCure) {
    FleetWorld fleet = new FleetWorld(1, "a1", "b1", "c1");
    fleet.want(broken);
    fleet.pass(untilCure);

    fleet.want(cure, "a1");
    fleet.pass(DAY);

    assertThat(fleet.touched()).containsExactly("a1");
    assertThat(fleet.progress().reason()).isEqualTo("AwaitingApproval");
    assertThat(fleet.progress().message()).endsWith("the revert or correction of Cluster a1");

    fleet.want(cure);
    fleet.pass(DAY);
    assertThat(fleet.running(cure)).hasSize(3);
    assertThat(fleet.progress().isReady()).isTrue();
  }

  @Test
  void anApprovalLetsAChangeGoThatIsOlderThanACure() {
    FleetWorld fleet = new FleetWorld(1, "a1", "b1", "b2", "b3");
    fleet.want(BAD, "a1");
    fleet.want("v2", "b1", "b2", "b3");
    fleet.pass(DAY);
    fleet.want("v2", "a1");
    fleet.pass(DAY);
    assertThat(fleet.running("v2")).containsExactly("a1");

    fleet.annotate(RolloutControls.APPROVE + "b", fleet.stage(1).changeToApprove);

    assertThat(fleet.running("v2")).hasSize(4);
  }

  @ParameterizedTest
  @CsvSource({"true,default/shop,false", "true,default/other,true", "false,default/shop,true"})
  void aCorrectionOfAClassReachesItsClustersInAnyOrder(
      boolean byClass, String laterClass, boolean missed) {
    StageMember canary = new StageMember();
    canary.className = "default/shop";
    canary.correctedAt = Instant.EPOCH.plus(HOUR);
    canary.correctedByClass = byClass;
    StageMember later = new StageMember();
    later.className = laterClass;
    later.pendingSince = Instant.EPOCH;
    StageProof proof =
        new StageProof(
            new RolloutPolicySpec.Stage(),
            List.of(
                new FleetCluster("default", "a1", Map.of(), canary, "", "", Instant.EPOCH, "")));

    assertThat(proof.findMissedCorrection(later).isPresent()).isEqualTo(missed);
  }

  @Test
  void aSecondEditOfARollingClusterGoesThroughTheCanariesAgain() {
    FleetWorld fleet = new FleetWorld(1, "a1", "b1");
    fleet.want(BAD, "b1");
    fleet.pass(HOUR);
    fleet.want(SICK);
    fleet.pass(DAY);

    assertThat(fleet.members.get("b1").replacing).isEqualTo(BAD);
  }

  @Test
  void anApprovalCountsForOneChangeOnly() {
    FleetWorld fleet = new FleetWorld(1, "a1", "a2", "a3");
    fleet.editPolicy(policy -> policy.getSpec().stages.getFirst().approval = Rollouts.MANUAL);
    fleet.want("v2");
    String seen = fleet.stage(0).changeToApprove;
    fleet.want("v3", "a3");
    fleet.annotate(RolloutControls.APPROVE + "a", seen);
    assertThat(fleet.touched()).isEmpty();

    fleet.want("v1");
    fleet.pass(HOUR);
    fleet.want("v2");
    assertThat(fleet.touched()).as("after the same edit again").isEmpty();
    assertThat(fleet.progress().reason()).isEqualTo("AwaitingApproval");

    fleet.annotate(RolloutControls.APPROVE + "a", fleet.stage(0).changeToApprove);
    fleet.want("v4");
    assertThat(fleet.members.values())
        .allMatch(member -> member.runs.equals("v2") && member.replacing == null);
  }

  @Test
  void aPauseStopsReplacementsAndTheDeadline() {
    FleetWorld fleet = new FleetWorld(1, "a1", "a2");
    fleet.want(BAD, "a1");
    fleet.pass(HOUR);
    fleet.annotate(RolloutControls.PAUSED, "true");
    fleet.want("v2", "a2");
    fleet.pass(DAY);
    assertThat(fleet.progress().reason()).isEqualTo("Paused");
    assertThat(fleet.members.get("a1").world.message("RollingOut")).endsWith("is resumed");
    assertThat(fleet.touched()).containsExactly("a1");

    fleet.annotate(RolloutControls.PAUSED, "false");
    assertThat(fleet.running("v2")).containsExactly("a2");
    fleet.pass(HOUR);
    assertThat(fleet.events).containsSubsequence("Paused", "Resumed", "RolloutFailed");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSkippedOrToleratedFailureLetsTheOthersGoOn(boolean skip) {
    FleetWorld fleet = new FleetWorld(1, "a1", "a2", "b1");
    fleet.want(BAD, "a1");
    fleet.want("v2", "a2", "b1");
    fleet.pass(DAY);
    assertThat(fleet.running("v2")).containsExactly("a2");

    if (skip) {
      fleet.annotate(RolloutControls.SKIP, "a1=" + fleet.members.get("a1").report().change);
    } else {
      fleet.editPolicy(policy -> policy.getSpec().maxFailures = 1);
    }
    assertThat(fleet.running("v2")).containsExactly("a2", "b1");
    assertThat(fleet.progress().isReady()).isEqualTo(skip);

    fleet.want("v2");
    assertThat(fleet.running("v2")).hasSize(3);
  }

  @Test
  void aFailedGateRestartsTheSoak() {
    FleetWorld fleet = new FleetWorld(1, "a1", "b1");
    fleet.want("v2");
    for (boolean available : List.of(false, true)) {
      fleet.pass(Duration.ofMinutes(40));
      fleet.members.get("a1").setAvailable(available);
      fleet.settle();
    }

    assertThat(fleet.stage(0).soakUntil).isEqualTo(fleet.shared.now().plus(HOUR).toString());
    assertThat(fleet.touched()).containsExactly("a1");
  }

  @Test
  void anEditThatReachesProductionFirstWaitsForTheCanaries() {
    FleetWorld fleet = new FleetWorld(1, "a1", "b1");
    fleet.want(BAD, "b1");
    fleet.pass(Duration.ofMinutes(59));
    fleet.want(BAD, "a1");
    fleet.pass(DAY);

    assertThat(fleet.touched()).containsExactly("a1");
  }

  @Test
  void aVersionThatNoCanaryRunsWaitsUntilItIsReleased() {
    FleetWorld fleet = new FleetWorld(1, "a1", "b1");
    fleet.members.get("b1").version = "v1.36.0";
    fleet.want("v2", "b1");
    fleet.pass(DAY);
    assertThat(fleet.progress().message())
        .isEqualTo("stage b: Cluster b1 waits until stage a runs v1.36.0");

    fleet.annotate(RolloutControls.RELEASE_NOW, "b1=" + fleet.members.get("b1").report().change);
    assertThat(fleet.running("v2")).containsExactly("b1");
  }

  @Test
  void anEmptyStageBlocksOnlyPendingChanges() {
    FleetWorld fleet = new FleetWorld(1, "b1");
    assertThat(fleet.progress().isReady()).isTrue();
    assertThat(fleet.policy().getStatus().clusters).isEqualTo(1);
    assertThat(Conditions.message(fleet.policy().getStatus().conditions, Coverage.CONDITION))
        .startsWith("stages a, c select no Cluster");
    fleet.want("v2");
    fleet.pass(DAY);

    assertThat(fleet.touched()).isEmpty();
    assertThat(fleet.progress().reason()).isEqualTo("StageEmpty");
  }

  @Test
  void aClusterOutsideItsWindowTakesNoPlace() {
    FleetWorld fleet = new FleetWorld(1, "a1", "a2");
    fleet.editPolicy(policy -> policy.getSpec().stages.getFirst().maxConcurrent = null);
    fleet
        .members
        .get("a1")
        .world
        .cluster
        .put(
            ClusterWorld.read(
                """
                {"apiVersion":"operations.clusterapi.io/v1alpha1","kind":"MaintenanceWindow","metadata":{"name":"noon"},
                 "spec":{"clusterSelector":{},"windows":[{"start":"12:00","duration":"1h"}]}}
                """,
                MaintenanceWindow.class));
    fleet.want("v2");
    assertThat(fleet.touched()).containsExactly("a2");
    assertThat(fleet.progress().message())
        .endsWith("a1 waits for its maintenance window, which opens at 2026-01-02T12:00:00Z");

    fleet.pass(DAY);
    assertThat(fleet.running("v2")).hasSize(2);
  }

  @Test
  void aClusterWithAMissingOrASecondPolicyIsHeld() {
    FleetWorld fleet = new FleetWorld(1, "a1", "a2");
    fleet.members.get("a1").edit(own -> own.getAnnotations().put(Rollouts.POLICY, "later"));
    RolloutPolicy second = Mapper.copy(fleet.policy(), RolloutPolicy.class);
    second.setMetadata(FleetCluster.metadata("default", "another", Map.of()));
    fleet.members.get("a2").world.cluster.put(second);
    fleet.want("v2");

    assertThat(fleet.touched()).isEmpty();
    assertThat(fleet.progress().reason()).isEqualTo("PolicyConflict");
    assertThat(fleet.members.get("a1").world.message("RollingOut"))
        .contains("RolloutPolicy default/later");
    assertThat(fleet.members.get("a2").world.message("RollingOut")).contains("several");
  }

  @Test
  void aFindingHoldsItsClusterAndFreesItsPlace() {
    FleetWorld fleet = new FleetWorld(1, "a1", "a2");
    fleet.editPolicy(policy -> policy.getSpec().stages.getFirst().maxConcurrent = null);
    requirePreflight(fleet.members.get("a1"));
    fleet.want("v2", "a1");
    fleet.want("v2");
    assertThat(fleet.touched()).isEmpty();

    endPreflight(fleet, "Failed");
    assertThat(fleet.touched()).containsExactly("a2");
    assertThat(fleet.progress().isStalled()).isTrue();
    assertThat(fleet.progress().message()).contains("default/a1", "the budget of shop");

    fleet.pass(Duration.ofMinutes(1));
    endPreflight(fleet, "Passed");
    assertThat(fleet.running("v2")).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({
    "tenant,default/fleet,true",
    "*,default/fleet,true",
    "*,,false",
    "other,default/fleet,false"
  })
  void anotherNamespaceJoinsOnlyIfBothSidesAgree(String allowed, String named, boolean joins) {
    FleetWorld fleet = new FleetWorld(1);
    fleet.annotate(Rollouts.ALLOWED_NAMESPACES, allowed);

    assertThat(
            Rollouts.findStage(
                    fleet.policy(),
                    FleetCluster.metadata("tenant", "shop", Map.of()),
                    Optional.ofNullable(named))
                .isPresent())
        .isEqualTo(joins);
  }

  @Test
  void fiveThousandClustersWaitForTheCanariesClassAndLeaveTheStatusSmall() {
    FleetWorld fleet = new FleetWorld(1);
    for (String revisionOfCanary : List.of("old", "new")) {
      List<FleetCluster> clusters = new ArrayList<>();
      for (int i = 0; i < 5_000; i++) {
        String ring = i == 0 ? "a" : "b";
        StageMember member = new StageMember();
        member.stages = Map.of("default/fleet", ring);
        member.phase = i == 0 ? StageMember.Phase.UpToDate : StageMember.Phase.Held;
        member.pendingSince = Instant.EPOCH;
        member.inputs = Map.of("class", i == 0 ? revisionOfCanary : "new");
        clusters.add(
            new FleetCluster(
                "default", ring + i, Map.of("ring", ring), member, "", "", Instant.EPOCH, ""));
      }
      fleet.shared.notice(
          fleet.policy().getMetadata().getUid(),
          new FleetRequest.Answer(FleetRequest.of(fleet.policy()), clusters));
      fleet.shared.reconcile();

      assertThat(fleet.stage(1).held).isEqualTo(revisionOfCanary.equals("old") ? 4_999 : 4_997);
      assertThat(Mapper.toTree(fleet.policy()).toString()).hasSizeLessThan(3_000);
    }
  }

  private static void endPreflight(FleetWorld fleet, String result) {
    var cluster = fleet.members.get("a1").world.cluster;
    String check = cluster.all(UpgradeCheck.class).getFirst().getMetadata().getUid();
    cluster.succeed(
        cluster.operations(check).getFirst().id(),
        """
        {"findings":[{"check":"budgets","result":"%s","message":"the budget of shop"}],"counts":{}}
        """
            .formatted(result));
    fleet.settle();
  }

  private static void requirePreflight(FleetWorld.Member member) {
    member.edit(own -> own.getAnnotations().remove(PreflightWaiver.ANNOTATION));
  }
}
