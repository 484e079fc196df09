package io.clusterapi.cluster.planning.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.model.operations.PreflightWaiver;
import io.clusterapi.model.operations.UpgradeCheck;
import io.clusterapi.model.rollout.RolloutControls;
import io.clusterapi.model.rollout.Rollouts;
import io.clusterapi.rollout.StageMember;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An edit and a rotation are two changes, each with one id. */
class ChangeCausesTest {
  private static final Duration DAY = Duration.ofDays(1);

  private final FleetWorld fleet = new FleetWorld(1, "a1", "b1", "b2");
  private final FleetWorld.Member canary = fleet.members.get("a1");
  private final FleetWorld.Member shop = fleet.members.get("b1");

  @Test
  void oneHeldChangeHasOneId() {
    requireApproval(0);
    fleet.want("v2", "a1");

    String id = fleet.stage(0).changeToApprove;
    assertThat(canary.world.message("RollingOut")).startsWith("Change " + id + " waits");
    assertThat(fleet.progress().message()).endsWith("approval of change " + id);

    approve(0);
    fleet.want("v1", "a1");
    approve(0);
    fleet.pass(DAY);
    fleet.want("v2", "a1");
    fleet.annotate(RolloutControls.APPROVE + "a", id);
    assertThat(canary.runs).as("the same edit again, with its old approval").isEqualTo("v1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRotationNeedsOnePermitAndTakesNoEditAlong(boolean released) {
    requireApproval(0);
    requireApproval(1);
    fleet.want("v2");
    String edit = shop.state().change().id();
    String batch = fleet.stage(1).changeToApprove;

    shop.rotate("Trust");
    fleet.pass(DAY);
    assertThat(shop.mayRotate()).isFalse();
    assertThat(fleet.stage(1).message).endsWith("approval of change r1, which rotates credentials");
    if (released) {
      fleet.annotate(RolloutControls.RELEASE_NOW, "b1=r1");
    } else {
      approve(1);
    }
    assertThat(shop.mayRotate()).isTrue();
    assertThat(shop.world.message("RollingOut")).contains(edit + " is queued behind change r1");

    shop.rotate(null);
    assertThat(shop.state().change().id()).isEqualTo(edit);
    assertThat(fleet.stage(1).changeToApprove).isEqualTo(batch);
    fleet.annotate(RolloutControls.RELEASE_NOW, "");
    for (String step : new String[] {"Switch", "Retire"}) {
      shop.rotate(step);
      assertThat(shop.mayRotate()).as(step).isTrue();
      fleet.pass(Duration.ofMinutes(90));
      assertThat(fleet.progress().isStalled()).as("each step has its own deadline").isFalse();
    }
    fleet.annotate(RolloutControls.PAUSED, "true");
    assertThat(shop.mayRotate()).isFalse();
    assertThat(fleet.touched()).isEmpty();
  }

  @Test
  void aFailedPreflightOfTheEditDoesNotHoldTheRotationAndTheEditKeepsItsApproval() {
    requireApproval(0);
    requirePreflight();
    fleet.want("v2", "a1");
    approve(0);
    endPreflight("Failed");
    assertThat(canary.report().phase).isEqualTo(StageMember.Phase.Blocked);

    canary.rotate("Trust");
    approve(0);
    assertThat(canary.mayRotate()).isTrue();
    canary.edit(own -> own.getAnnotations().put(PreflightWaiver.ANNOTATION, "all"));
    fleet.settle();
    assertThat(fleet.touched()).isEmpty();

    canary.rotate(null);
    assertThat(canary.runs).isEqualTo("v2");
  }

  @Test
  void aClusterThatFailsAfterItsRotationDoesNotTakeTheHeldEditAsACure() {
    requireApproval(0);
    fleet.want("v2", "a1");
    canary.rotate("Trust");
    approve(0);
    fleet.pass(Duration.ofMinutes(5));
    canary.rotate(null);

    canary.setAvailable(false);
    fleet.settle();
    fleet.pass(DAY);

    assertThat(fleet.stage(0).failed).isOne();
    assertThat(fleet.touched()).isEmpty();
  }

  @Test
  void aRotationDoesNotHideAFailedEdit() {
    fleet.want(FleetWorld.BAD);
    fleet.pass(DAY);

    canary.rotate("Trust");

    assertThat(canary.mayRotate()).isTrue();
    assertThat(fleet.stage(0).failed).isOne();
  }

  @Test
  void rotationsGoStageByStage() {
    shop.rotate("Trust");
    canary.rotate("Trust");
    fleet.pass(Duration.ofMinutes(5));
    assertThat(shop.mayRotate()).isFalse();

    canary.rotate(null);
    assertThat(shop.mayRotate()).isTrue();
  }

  @Test
  void anEditThatIsReleasedByItsIdGoesBesideTheRotation() {
    canary.rotate("Trust");
    fleet.want("v2", "a1");
    assertThat(fleet.touched()).isEmpty();

    fleet.annotate(RolloutControls.RELEASE_NOW, "a1=" + canary.state().deferred().id());

    assertThat(canary.runs).isEqualTo("v2");
    assertThat(canary.mayRotate()).isTrue();
  }

  @Test
  void eachNewVersionGetsItsPreflightWhileAnotherChangeIsUnfinished() {
    fleet.want(FleetWorld.BAD, "a1");
    requirePreflight();

    canary.version = "v1.36.0";
    fleet.want("v2", "a1");
    assertThat(canary.report().phase).isEqualTo(StageMember.Phase.Checking);
    endPreflight("Failed");
    assertThat(canary.replacing).isEqualTo(FleetWorld.BAD);

    canary.version = null;
    fleet.want("v3", "a1");
    assertThat(canary.runs).as("a correction without a new version").isEqualTo("v3");
  }

  private void requireApproval(int stage) {
    fleet.editPolicy(policy -> policy.getSpec().stages.get(stage).approval = Rollouts.MANUAL);
  }

  private void approve(int stage) {
    fleet.annotate(
        RolloutControls.APPROVE + fleet.stage(stage).name, fleet.stage(stage).changeToApprove);
  }

  private void requirePreflight() {
    canary.edit(own -> own.getAnnotations().remove(PreflightWaiver.ANNOTATION));
  }

  private void endPreflight(String result) {
    var cluster = canary.world.cluster;
    String check = cluster.all(UpgradeCheck.class).getFirst().getMetadata().getUid();
    cluster.succeed(
        cluster.operations(check).getFirst().id(),
        """
        {"findings":[{"check":"apis","result":"%s","message":"a removed API"}],"counts":{}}
        """
            .formatted(result));
    fleet.settle();
  }
}
