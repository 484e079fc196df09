package io.clusterapi.machine.planning.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.loop.testing.Permits;
import io.clusterapi.machine.planning.World;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.MachineDeployment;
import io.clusterapi.rollout.Clearance;
import io.clusterapi.rollout.ClusterRollout;
import io.clusterapi.rollout.MachineRefresh;
import io.clusterapi.rollout.RolloutReport.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeploymentRefreshTest {
  private final World world = new World();
  private List<String> first;

  @BeforeEach
  void threeWorkersRun() {
    world.publish(
        WorkloadObserved.newBuilder()
            .setMeta(World.meta("Cluster", World.CLUSTER, World.CLUSTER_UID, null))
            .setConnected(true)
            .setLastProbeSuccess(world.cluster.now())
            .build());
    world.apply(World.deployment(3, World.rolling(1, 0)));
    publish(MachineRefresh.IDLE);
    first = names();
  }

  @Test
  void anOrderReplacesEachMachineOnceAndLeavesAHeldEditOut() {
    MachineDeployment next = Mapper.copy(world.deployment(), MachineDeployment.class);
    next.getSpec().template.spec.version = "v1.34.1";
    world.apply(next);
    order("r1", true);
    List<String> second = names();
    assertThat(second).hasSize(3).doesNotContainAnyElementsOf(first);
    assertThat(world.machines()).allMatch(machine -> machine.getSpec().version.equals("v1.34.0"));
    assertThat(Permits.report(world.deployment()).refresh().state()).isEqualTo(State.Done);

    order("r1", true);
    publish(MachineRefresh.IDLE);
    assertThat(names()).isEqualTo(second);
    assertThat(Permits.report(world.deployment()).state()).isEqualTo(State.Held);
  }

  @Test
  void aClosedOrderOnlyMarksTheMachinesUntilItIsWithdrawn() {
    order("r1", false);
    assertThat(world.machines())
        .allMatch(machine ->
            Conditions.message(machine.getStatus().conditions, "UpToDate")
                .contains(MachineRefresh.OUTDATED));

    publish(MachineRefresh.IDLE);
    assertThat(names()).isEqualTo(first);
    assertThat(world.machines())
        .allMatch(machine -> Conditions.isTrue(machine.getStatus().conditions, "UpToDate"));
  }

  @Test
  void eachClearanceReplacesOneMachineAndALastOneCompletesTheRefresh() {
    tell(Clearance.NONE);
    order("r1", true);
    for (int old = 3; old > 0; old--) {
      assertThat(names()).hasSize(3).filteredOn(first::contains).hasSize(old);
      clear();
    }
    assertThat(Permits.report(world.deployment()).refresh().state()).isEqualTo(State.Starting);
    clear();
    assertThat(Permits.report(world.deployment()).refresh().state()).isEqualTo(State.Done);
  }

  @Test
  void theNextImageReplacesOnlyTheMachineOfTheFailedOne() {
    tell(Clearance.NONE);
    order("r1", true);
    Instant start = world.cluster.now();
    clear();
    List<String> failed = names().stream().filter(name -> !first.contains(name)).toList();
    order("r2", true);
    assertThat(failed).hasSize(1).isSubsetOf(names());

    tell(new Clearance(List.of(), null, start, null));
    assertThat(names())
        .hasSize(3)
        .doesNotContainAnyElementsOf(failed)
        .filteredOn(first::contains)
        .hasSize(2);
  }

  private void order(String id, boolean open) {
    world.cluster.advance(Duration.ofSeconds(10));
    String owner = "MachineDeployment " + world.deployment().getMetadata().getName();
    publish(
        new MachineRefresh(
            id, "", 3, false, null, new MachineRefresh.Order(id, List.of(owner)), open, null));
  }

  private void publish(MachineRefresh refresh) {
    world.publish(Permits.record(world.cluster, ClusterRollout.IDLE.withRefresh(refresh)));
    world.reactUntilQuiet();
  }

  private void clear() {
    tell(Permits.clear(world.deployment(), world.cluster.now()));
  }

  private void tell(Clearance clearance) {
    world.publish(Permits.record(world.cluster, clearance));
    world.settle(new Random(1), () -> assertThat(world.available()).isGreaterThanOrEqualTo(3));
  }

  private List<String> names() {
    return world.machines().stream().map(machine -> machine.getMetadata().getName()).toList();
  }
}
