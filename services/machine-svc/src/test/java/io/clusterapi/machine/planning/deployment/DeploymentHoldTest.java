package io.clusterapi.machine.planning.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.loop.testing.Permits;
import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.set.RemediationTest;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineDeploymentSpec;
import io.clusterapi.model.core.MachineSet;
import io.clusterapi.model.core.MachineTaint;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.RolloutReport;
import io.clusterapi.rollout.RolloutReport.State;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeploymentHoldTest {
  private static final String OLD = "v1.34.0";
  private static final String NEW = "v1.35.0";

  private final World world = new World();

  @Test
  void itScalesFromZeroAndRepairsWithItsOldTemplate() {
    heldUpgrade(1, 0);
    String target = report().target();
    for (int replicas : List.of(5, 0, 2)) {
      edit(spec -> spec.replicas = replicas);
      world.reactUntilQuiet();
      assertThat(versions()).isEqualTo(Collections.nCopies(replicas, OLD));
    }
    repair();
    assertThat(versions()).containsExactly(OLD, OLD);
    assertThat(report().target()).isEqualTo(target);
    assertThat(Conditions.reason(world.deployment().getStatus().conditions, "RollingOut"))
        .isEqualTo("RolloutHeld");

    tell(Permits.open(world.deployment()));
    world.reactUntilQuiet();
    assertThat(versions()).containsExactly(NEW, NEW);
    assertThat(report().state()).isEqualTo(State.Done);
  }

  @ParameterizedTest
  @CsvSource({"1,0", "0,1", "1,1"})
  void aWindowClosesWithoutAWordAndOnlyBegunReplacementsFinish(int surge, int unavailable) {
    heldUpgrade(surge, unavailable);
    tell(Permits.until(world.deployment(), world.cluster.now().plusSeconds(1)));
    world.findTemplates();
    world.react();
    world.cluster.advance(Duration.ofSeconds(1));
    world.settle(
        new Random(1),
        () -> {
          assertThat(world.machines().size()).isLessThanOrEqualTo(3 + surge);
          assertThat(world.available()).isGreaterThanOrEqualTo(3L - unavailable);
        });

    assertThat(versions()).hasSize(3).containsOnlyOnce(NEW);
    assertThat(report().state()).isEqualTo(State.Held);
    edit(spec -> spec.template.spec.version = OLD);
    assertThat(report().returning()).isTrue();
  }

  @Test
  void aSecondEditNeedsItsOwnPermit() {
    heldUpgrade(1, 0);
    tell(Permits.open(world.deployment()));
    edit(spec -> spec.template.spec.infrastructureRef.name = "larger");
    world.reactUntilQuiet();
    assertThat(Conditions.message(world.deployment().getStatus().conditions, "RollingOut"))
        .contains("is waiting for")
        .doesNotContain("still need");

    assertThat(versions()).containsExactly(OLD, OLD, OLD);
    assertThat(report().state()).isEqualTo(State.Held);
    assertThat(report().returning()).isFalse();
  }

  @Test
  void aRevertDropsTheMachineThatNeverStartedWithoutAPermit() {
    heldUpgrade(1, 0);
    List<String> before = names();
    tell(Permits.open(world.deployment()));
    assertThat(versions()).contains(NEW);
    tell(Permits.closed(world.deployment()));
    edit(spec -> spec.template.spec.version = OLD);

    world.reactUntilQuiet();

    assertThat(names()).isEqualTo(before);
    assertThat(report().state()).isEqualTo(State.Done);
  }

  @Test
  void aRotationOfCredentialsWaitsForItsPermitBesideALaterRestart() {
    heldUpgrade(1, 0);
    edit(spec -> spec.rollout.after = "2099-01-01T00:00:00Z");
    tell(Permits.open(world.deployment()));
    world.reactUntilQuiet();
    List<String> before = names();
    world.publish(
        ControlPlaneDesired.newBuilder(world.rotateCredentials()).setVersion(NEW).build());
    world.reactUntilQuiet();
    assertThat(names()).isEqualTo(before);

    tell(Permits.open(world.deployment()));
    world.reactUntilQuiet();
    assertThat(names()).hasSize(3).doesNotContainAnyElementsOf(before);
  }

  @Test
  void aRotationReplacesMachinesWithTheTemplateThatRunsWhileTheEditStaysHeld() {
    heldUpgrade(1, 0);
    RolloutReport edit = report();
    List<String> before = names();
    world.publish(world.rotateCredentials("r1"));
    world.reactUntilQuiet();
    assertThat(names()).isEqualTo(before);
    assertThat(report().withRotation(null)).isEqualTo(edit);

    tell(Permits.rotation(world.deployment()));
    for (int phase = 0; phase < 2; phase++) {
      world.reactUntilQuiet();
      assertThat(names()).doesNotContainAnyElementsOf(before);
      assertThat(versions()).containsExactly(OLD, OLD, OLD);
      assertThat(world.cluster.all(MachineSet.class)).hasSize(1);
      assertThat(report()).isEqualTo(edit);
      before = names();
      world.publish(world.rotateCredentials("r1"));
    }
  }

  @Test
  void aRotationAloneWaitsForItsOwnPermitAndIsNoEdit() {
    heldUpgrade(1, 0);
    edit(spec -> spec.template.spec.version = OLD);
    List<String> before = names();
    world.publish(world.rotateCredentials("r1"));
    world.reactUntilQuiet();
    tell(Permits.open(world.deployment()));
    world.reactUntilQuiet();
    assertThat(names()).isEqualTo(before);
    assertThat(report().pending()).isFalse();

    tell(Permits.rotation(world.deployment()));
    world.reactUntilQuiet();
    assertThat(names()).hasSize(3).doesNotContainAnyElementsOf(before);
  }

  @Test
  void labelsHooksAndTaintsReachTheMachinesOfAHeldDeployment() {
    heldUpgrade(1, 0);
    String hook = Labels.PRE_DRAIN_HOOK + "/mine";
    MachineTaint taint = new MachineTaint();
    taint.key = "a";
    taint.effect = "NoSchedule";
    taint.propagation = "Always";

    edit(spec -> {
      spec.template.metadata.labels.put("team", "a");
      spec.template.metadata.annotations = Map.of(hook, "x");
      spec.template.spec.taints = List.of(taint);
    });
    world.reactUntilQuiet();

    assertThat(versions()).containsExactly(OLD, OLD, OLD);
    assertThat(world.machines())
        .allSatisfy(machine -> {
          assertThat(Objects.labels(machine)).containsEntry("team", "a");
          assertThat(Objects.annotations(machine)).containsKey(hook);
          assertThat(machine.getSpec().taints).hasSize(1);
        });
  }

  @Test
  void aRestartIsHeldEvenIfTheTemplateIsAdmitted() {
    heldUpgrade(1, 0);
    tell(Permits.open(world.deployment()));
    world.reactUntilQuiet();
    List<String> before = names();
    world.cluster.advance(Duration.ofHours(1));
    edit(spec -> spec.rollout.after = world.cluster.now().toString());
    world.reactUntilQuiet();
    assertThat(names()).isEqualTo(before);

    tell(Permits.open(world.deployment()));
    world.reactUntilQuiet();
    assertThat(names()).hasSize(3).doesNotContainAnyElementsOf(before);
  }

  @Test
  void workersThatTheControlPlaneHasLeftBehindScaleAndRepairWithItsVersion() {
    heldUpgrade(1, 0);
    tell(Permits.closed(world.deployment()));
    world.publish(ControlPlaneDesired.newBuilder(world.restoreEtcd(false)).setVersion(NEW).build());
    repair();
    assertThat(versions()).containsExactly(OLD, OLD, NEW);

    edit(spec -> spec.replicas = 4);
    world.reactUntilQuiet();
    assertThat(versions()).containsExactly(OLD, OLD, NEW, NEW);
  }

  @Test
  void theEndOfTheLastPolicyLetsItRollAndLeavesNoTrace() {
    heldUpgrade(1, 0);
    world.cluster(null, DeletionStage.NONE, true);
    world.reactUntilQuiet();

    assertThat(versions()).containsExactly(NEW, NEW, NEW);
    assertThat(Objects.annotations(world.deployment()))
        .doesNotContainKey(RolloutAnnotations.REPORT);
  }

  private void heldUpgrade(int surge, int unavailable) {
    world.publish(
        WorkloadObserved.newBuilder()
            .setMeta(World.meta("Cluster", World.CLUSTER, World.CLUSTER_UID, null))
            .setConnected(true)
            .setLastProbeSuccess(world.cluster.now())
            .build());
    world.apply(World.deployment(3, World.rolling(surge, unavailable)));
    tell(ClusterRollout.IDLE);
    world.reactUntilQuiet();
    edit(spec -> spec.template.spec.version = NEW);
    world.reactUntilQuiet();
    assertThat(versions()).containsExactly(OLD, OLD, OLD);
    assertThat(report().machines()).isEqualTo(3);
    assertThat(report().version()).isEqualTo(NEW);
  }

  private void repair() {
    world.apply(RemediationTest.check("\"checks\":{}"));
    Machine sick = Mapper.copy(world.machines().getFirst(), Machine.class);
    Objects.setAnnotation(sick, Labels.REMEDIATE, "");
    world.apply(sick);
    world.reactUntilQuiet();
    assertThat(names()).doesNotContain(sick.getMetadata().getName());
  }

  private void edit(Consumer<MachineDeploymentSpec> change) {
    MachineDeployment next = Mapper.copy(world.deployment(), MachineDeployment.class);
    change.accept(next.getSpec());
    world.apply(next);
    world.react();
  }

  private void tell(ClusterRollout state) {
    world.publish(Permits.record(world.cluster, state));
    world.react();
  }

  private RolloutReport report() {
    return Permits.report(world.deployment());
  }

  private List<String> versions() {
    return world.machines().stream().map(machine -> machine.getSpec().version).sorted().toList();
  }

  private List<String> names() {
    return world.machines().stream().map(machine -> machine.getMetadata().getName()).toList();
  }
}
