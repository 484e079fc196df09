package io.clusterapi.machine.planning.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.ControlPlaneObserved;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.PoolInstance;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.events.ReplicaCounts;
import io.clusterapi.machine.planning.World;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.MachinePool;
import io.clusterapi.model.operations.Protection;
import io.clusterapi.model.usage.UsageMarks;
import io.clusterapi.rollout.PoolTerms;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Pools whose providers report {@code PoolTerms}. */
class ManagedPoolTest {
  private static PoolWorld running(int replicas, String keptBecause) {
    PoolWorld pool = new PoolWorld(replicas);
    pool.manage(false, keptBecause);
    MachinePoolTest.controlPlane(pool, "v1.35.0");
    pool.settle();
    return pool;
  }

  private static void show(PoolWorld pool, String state, String version) {
    pool.instances.replaceAll(
        (_, old) -> PoolInstance.newBuilder(old).setState(state).setVersion(version).build());
    pool.settle();
  }

  @Test
  void anUnusedKubeadmConfigHoldsNothingBack() {
    PoolWorld pool = running(2, null);

    assertThat(pool.world.available()).isEqualTo(2);
    assertThat(pool.condition("BootstrapConfigReady").getStatus()).isEqualTo("True");
  }

  @Test
  void theFirstLaunchOfALargePoolHasItsWholeSize() {
    PoolWorld pool = new PoolWorld(1_000);
    pool.manage(false, null);
    pool.world.publish(pool.report.build());
    pool.world.reconcile();

    assertThat(pool.request().getLaunch()).isNotNull();
    assertThat(pool.request().getCapacity()).isEqualTo(1_000);
  }

  @Test
  void theAnnotationFollowsTheCloudsAutoscaler() {
    PoolWorld pool = running(2, null);
    pool.manage(true, null);
    pool.settle();
    pool.capacity = 4;
    pool.settle();
    assertThat(pool.pool().getMetadata().getAnnotations())
        .containsEntry(Groups.REPLICAS_MANAGED_BY_ANNOTATION, "cloud");

    pool.manage(false, null);
    pool.settle();

    assertThat(pool.request().getAutoscaled()).isFalse();
    assertThat(pool.request().getCapacity()).isEqualTo(4);
  }

  @Test
  void machinesFollowAnAutomaticUpgradeAndStayUpToDate() {
    PoolWorld pool = running(2, null);

    show(pool, "Running", "v1.35.0");

    assertThat(pool.world.machines())
        .extracting(machine -> machine.getSpec().version)
        .containsExactly("v1.35.0", "v1.35.0");
    assertThat(pool.pool().getStatus().upToDateReplicas).isEqualTo(2);
    assertThat(new PoolForecast().forecast(pool.pool(), pool.world.cluster)).isEmpty();
  }

  @Test
  void aRepairWaitsForTheEndOfAnUpgrade() {
    PoolWorld pool = running(2, null);
    MachinePoolTest.checkHealth(pool);
    show(pool, PoolTerms.UPGRADING, "v1.34.0");
    pool.world.nodeReady("i0", false);
    pool.world.nodeReady("i1", false);
    pool.settle();
    pool.world.nodeReady("i0", true);
    pool.settle();

    show(pool, "Running", "v1.34.1");

    assertThat(pool.instances).containsOnlyKeys("aws:///i0", "aws:///i2");
  }

  @Test
  void aNeededPoolIsNotDrainedAndLaterGoesAsAWhole() {
    PoolWorld pool = running(2, "It is the last one");
    pool.world.delete(pool.pool());
    pool.settle();
    assertThat(MachinePoolTest.drains(pool)).isZero();
    assertThat(pool.condition("Deleting").getMessage()).isEqualTo("It is the last one");
    assertThat(pool.pool().getMetadata().getAnnotations()).containsKey(UsageMarks.USED_BY);

    pool.manage(false, null);
    pool.settle(
        new Random(1),
        () ->
            assertThat(pool.world.cluster.views(PoolInstancesDesired.class))
                .filteredOn(_ -> !pool.instances.isEmpty())
                .allMatch(
                    request -> request.getCapacity() == 2 && request.getReleased().isEmpty()));

    assertThat(MachinePoolTest.drains(pool)).isEqualTo(2);
    assertThat(pool.world.cluster.all(MachinePool.class)).isEmpty();
  }

  @Test
  void aDeletionThatHasWaitedAsksTheProtectionAgain() {
    PoolWorld pool = running(2, "It is the last one");
    pool.world.delete(pool.pool());
    pool.settle();
    ClusterDesired cluster =
        ClusterDesired.newBuilder(pool.world.cluster.view(ClusterDesired.class).orElseThrow())
            .build();
    cluster.getMeta().setAnnotations(Map.of(Protection.ANNOTATION, "true"));
    pool.world.publish(cluster);

    pool.manage(false, null);
    pool.settle();
    assertThat(MachinePoolTest.drains(pool)).isZero();
    assertThat(pool.condition("Deleting").getMessage()).contains(Protection.ALLOW_DELETION);

    MachinePool allowed = Mapper.copy(pool.pool(), MachinePool.class);
    allowed.getMetadata().getAnnotations().put(Protection.ALLOW_DELETION, "true");
    pool.world.apply(allowed);
    pool.settle();
    assertThat(pool.world.cluster.all(MachinePool.class)).isEmpty();
  }

  @Test
  void aNeededPoolGoesWithItsCluster() {
    PoolWorld pool = running(2, "It is the last one");
    pool.world.cluster(pool.world.cluster.now(), DeletionStage.WORKERS, true);

    pool.settle();

    assertThat(pool.world.cluster.all(MachinePool.class)).isEmpty();
  }

  @Test
  void aControlPlaneThatWaitsForThePoolDoesNotHoldItsVersionBack() {
    PoolWorld pool = running(1, null);
    MachinePoolTest.controlPlane(pool, "v1.37.0");
    pool.world.publish(
        ControlPlaneObserved.newBuilder()
            .setMeta(World.meta("ManagedControlPlane", "cp", "uid-cp", null))
            .setVersion("v1.36.0")
            .setCounts(ReplicaCounts.newBuilder().build())
            .build());

    pool.edit(next -> next.getSpec().template.spec.version = "v1.37.0");
    pool.settle();

    assertThat(pool.request().getLaunch().getVersion()).isEqualTo("v1.37.0");
  }
}
