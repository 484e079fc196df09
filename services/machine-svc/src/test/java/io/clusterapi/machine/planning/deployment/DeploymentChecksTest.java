package io.clusterapi.machine.planning.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.loop.testing.Permits;
import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.set.RemediationTest;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.model.core.MachineDeploymentSpec;
import io.clusterapi.rollout.Checkpoint.Stage;
import io.clusterapi.rollout.Clearance;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.RolloutReport.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeploymentChecksTest {
  private static final String OLD = "v1.34.0";
  private static final String NEW = "v1.34.1";
  private static final String NEXT = "v1.34.2";

  private final World world = new World();
  private Random random = new Random(1);

  @ParameterizedTest
  @CsvSource({"1,0,1", "1,0,2", "0,1,3", "0,1,4"})
  void eachClearanceReplacesOneMachineAndALastOneCompletesTheChange(
      int surge, int unavailable, long seed) {
    random = new Random(seed);
    create(surge, unavailable);
    permit(NEW);
    for (int old = 3; old > 0; old--) {
      assertThat(versions()).hasSize(3).filteredOn(OLD::equals).hasSize(old);
      assertThat(Permits.checkpoint(world.deployment()).stage()).isEqualTo(Stage.Ready);
      clear();
    }
    assertThat(versions()).containsExactly(NEW, NEW, NEW);
    assertThat(Permits.report(world.deployment()).pending()).isTrue();

    clear();
    assertThat(Permits.report(world.deployment()).state()).isEqualTo(State.Done);
  }

  @Test
  void anExpiredClearanceReplacesNothing() {
    create(1, 0);
    permit(NEW);
    tell(Permits.clear(world.deployment(), world.cluster.now().minus(Duration.ofHours(1))));
    assertThat(versions()).containsExactly(OLD, OLD, OLD);
  }

  @Test
  void anAutoscalerAndARepairProceedBetweenTwoMachines() {
    create(1, 0);
    permit(NEW);
    clear();
    for (int replicas : List.of(5, 4)) {
      edit(spec -> spec.replicas = replicas);
      assertThat(versions()).hasSize(replicas).contains(OLD);
    }
    world.apply(RemediationTest.check("\"checks\":{}"));
    Machine sick = Mapper.copy(world.machines().getFirst(), Machine.class);
    Objects.setAnnotation(sick, Labels.REMEDIATE, "");
    world.apply(sick);
    world.reactUntilQuiet();

    assertThat(names()).hasSize(4).doesNotContain(sick.getMetadata().getName());
    assertThat(versions()).contains(OLD);
    assertThat(Permits.checkpoint(world.deployment()).stage()).isEqualTo(Stage.Ready);
  }

  @Test
  void aRotationNeedsAClearanceForEachMachine() {
    create(1, 0);
    List<String> before = names();
    world.publish(world.rotateCredentials("r1"));
    world.reactUntilQuiet();
    world.publish(Permits.record(world.cluster, Permits.rotation(world.deployment())));
    world.reactUntilQuiet();
    for (int old = 3; old > 0; old--) {
      assertThat(names()).hasSize(3).filteredOn(before::contains).hasSize(old);
      clear();
    }
    assertThat(names()).hasSize(3).doesNotContainAnyElementsOf(before);
  }

  @Test
  void aRevertNeedsNoClearance() {
    create(1, 0);
    permit(NEW);
    clear();
    permit(OLD);
    assertThat(versions()).containsExactly(OLD, OLD, OLD);
    assertThat(Permits.report(world.deployment()).state()).isEqualTo(State.Done);
  }

  @ParameterizedTest
  @CsvSource({"1,0", "0,1"})
  void aCorrectionReplacesOnlyTheMachineOfTheFailedChange(int surge, int unavailable) {
    create(surge, unavailable);
    Instant start = world.cluster.now();
    permit(NEW);
    clear();
    world.cluster.advance(Duration.ofSeconds(10));
    permit(NEXT);
    assertThat(versions()).containsExactly(OLD, OLD, NEW);

    tell(new Clearance(List.of(), null, start, null));
    assertThat(versions()).containsExactly(OLD, OLD, NEXT);
  }

  private void create(int surge, int unavailable) {
    world.publish(
        WorkloadObserved.newBuilder()
            .setMeta(World.meta("Cluster", World.CLUSTER, World.CLUSTER_UID, null))
            .setConnected(true)
            .setLastProbeSuccess(world.cluster.now())
            .build());
    world.apply(World.deployment(3, World.rolling(surge, unavailable)));
    world.publish(Permits.record(world.cluster, ClusterRollout.IDLE));
    world.reactUntilQuiet();
    tell(Clearance.NONE);
    world.cluster.advance(Duration.ofSeconds(10));
  }

  private void permit(String version) {
    edit(spec -> spec.template.spec.version = version);
    world.publish(Permits.record(world.cluster, Permits.open(world.deployment())));
    world.reactUntilQuiet();
  }

  private void edit(Consumer<MachineDeploymentSpec> change) {
    MachineDeployment next = Mapper.copy(world.deployment(), MachineDeployment.class);
    change.accept(next.getSpec());
    world.apply(next);
    world.reactUntilQuiet();
  }

  private void clear() {
    tell(Permits.clear(world.deployment(), world.cluster.now()));
  }

  private void tell(Clearance clearance) {
    world.publish(Permits.record(world.cluster, clearance));
    world.settle(random, () -> assertThat(world.available()).isGreaterThanOrEqualTo(2));
  }

  private List<String> versions() {
    return world.machines().stream().map(machine -> machine.getSpec().version).sorted().toList();
  }

  private List<String> names() {
    return world.machines().stream().map(machine -> machine.getMetadata().getName()).toList();
  }
}
