package io.clusterapi.machine.planning.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.events.ReplicaCounts;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.machine.NodeDrain;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineHealthCheck;
import io.clusterapi.model.core.MachinePool;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.core.TemplateMetadata;
import io.clusterapi.planning.MachineChange;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachinePoolTest {
  private static PoolWorld running(int replicas) {
    PoolWorld pool = new PoolWorld(replicas);
    pool.settle();
    return pool;
  }

  static long drains(PoolWorld pool) {
    return pool.world.story.stream().filter(line -> line.endsWith(NodeDrain.PODS)).count();
  }

  @Test
  void eachInstanceIsAMachineAndCountsAsAWorker() {
    PoolWorld pool = running(3);

    assertThat(pool.world.machines())
        .extracting(machine -> machine.getSpec().providerID)
        .containsExactlyInAnyOrderElementsOf(pool.instances.keySet());
    assertThat(pool.world.machines())
        .allMatch(machine -> "mp".equals(Objects.labels(machine).get(Labels.POOL)));
    assertThat(pool.world.story)
        .noneMatch(line -> line.startsWith("provision") || line.startsWith("prepare"));
    assertThat(pool.pool().getSpec().providerIDList).hasSize(3);
    assertThat(pool.pool().getStatus().nodeRefs).hasSize(3);
    assertThat(pool.pool().getStatus().phase).isEqualTo("Running");
    assertThat(pool.condition("Available").getStatus()).isEqualTo("True");
    ReplicaCounts workers =
        pool.world.cluster.view(WorkersObserved.class).orElseThrow().getWorkers();
    assertThat(List.of(workers.getDesired(), workers.getReady(), workers.getUpToDate()))
        .containsOnly(3);
  }

  @ParameterizedTest
  @CsvSource({"v1.34.5-eks-0a1b2c3,2", "v1.33.5-eks-0a1b2c3,0", "v1.34.5,0"})
  void workersOfEksAreUpToDateWithAnyPatchOfTheirMinorVersion(String kubelet, int upToDate) {
    PoolWorld pool = new PoolWorld(2);
    pool.world.nodeInfo = Map.of("kubeletVersion", kubelet);

    pool.settle();

    assertThat(pool.pool().getStatus().upToDateReplicas).isEqualTo(upToDate);
  }

  @Test
  void nothingMayStartBeforeTheProviderHasReported() {
    PoolWorld pool = new PoolWorld(3);
    pool.edit(next -> {
      next.getSpec().template.spec.bootstrap.configRef = null;
      next.getSpec().template.spec.bootstrap.dataSecretName = "";
    });
    pool.world.reconcile();

    assertThat(pool.request().getLaunch()).isNull();
    assertThat(pool.condition("Available").getMessage())
        .contains("AWSMachinePool mp does not exist");
  }

  @Test
  void aSmallerPoolDrainsItsSurplusBeforeItReleasesIt() {
    PoolWorld pool = running(3);
    pool.edit(next -> next.getSpec().replicas = 1);
    pool.world.react();
    assertThat(pool.request().getCapacity()).isEqualTo(1);
    assertThat(pool.request().getReleased()).isEmpty();

    pool.settle();

    assertThat(drains(pool)).isEqualTo(2);
    assertThat(pool.world.machines()).hasSize(1);
    assertThat(pool.started).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({"1,1,0", "3,1,0", "3,2,0", "4,0,2", "5,2,1", "2,5,0"})
  void aRolloutReplacesEachInstanceOnceWithinItsLimits(int replicas, int surge, int unavailable) {
    for (int seed = 0; seed < 3; seed++) {
      PoolWorld pool = new PoolWorld(replicas);
      pool.report.setMaxSurge(surge).setMaxUnavailable(unavailable);
      pool.settle();
      pool.render("data-1", "second");

      pool.settle(
          new Random(seed),
          () -> assertThat(pool.world.available()).isGreaterThanOrEqualTo(replicas - unavailable));

      assertThat(pool.started).isEqualTo(2 * replicas);
      assertThat(pool.mostInstances).isLessThanOrEqualTo(replicas + surge);
      assertThat(drains(pool)).isEqualTo(replicas);
      assertThat(pool.pool().getStatus().upToDateReplicas).isEqualTo(replicas);
      assertThat(pool.instances).hasSize(replicas);
    }
  }

  @Test
  void aReleasedPoolKeepsItsInstancesUntilItsConfigurationHasOtherContent() {
    PoolWorld pool = running(2);
    String released = pool.request().getLaunch().getBootstrapRevision();

    pool.digest = "same";
    pool.settle();
    pool.render("data-1", "recreated");
    pool.settle();

    assertThat(pool.request().getLaunch().getBootstrapRevision()).isEqualTo(released);
    assertThat(pool.request().getLaunch().getDataSecretName()).isEqualTo("data-1");
    assertThat(pool.started).isEqualTo(2);

    pool.digest = "other";
    pool.render("data-2", "changed");
    pool.settle();

    assertThat(pool.started).isEqualTo(4);
  }

  @Test
  void aRotationOfCredentialsReplacesEachInstanceOnce() {
    PoolWorld pool = running(2);

    pool.world.publish(pool.world.rotateCredentials());
    pool.settle();

    assertThat(pool.started).isEqualTo(4);
    assertThat(drains(pool)).isEqualTo(2);
  }

  @Test
  void aRestartReplacesEachInstanceOnce() {
    PoolWorld pool = running(2);

    pool.edit(next ->
        Objects.setAnnotation(next, Groups.RESTARTED_AT_ANNOTATION, "2030-01-01T00:00:00Z"));
    pool.settle();
    pool.render("data-1", "first");
    pool.settle();

    assertThat(pool.started).isEqualTo(4);
    assertThat(drains(pool)).isEqualTo(2);
  }

  @Test
  void theForecastDeletesTheSurplusAndReplacesTheRest() {
    PoolWorld pool = running(3);
    MachinePool proposed = Mapper.copy(pool.pool(), MachinePool.class);
    proposed.getSpec().replicas = 2;
    proposed.getSpec().template.spec.version = "v1.35.0";

    assertThat(new PoolForecast().forecast(proposed, pool.world.cluster))
        .extracting(MachineChange::action)
        .containsExactly(
            MachineChange.Action.Delete,
            MachineChange.Action.Replace,
            MachineChange.Action.Replace);
  }

  @Test
  void aNewJoinTokenReachesTheCloudAndReplacesNothing() {
    PoolWorld pool = running(2);
    pool.render("data-1", "first");
    pool.settle();

    assertThat(pool.request().getLaunch().getDataSecretName()).isEqualTo("data-1");
    assertThat(pool.started).isEqualTo(2);
  }

  @Test
  void aRolloutStopsAtAnInstanceThatDoesNotJoinAndIsUndoneByTheOldData() {
    PoolWorld pool = running(2);
    List<String> first = List.copyOf(pool.instances.keySet());
    pool.joins = false;
    pool.render("data-1", "broken");
    pool.settle();
    assertThat(pool.world.available()).isEqualTo(2);
    assertThat(pool.condition("RollingOut").getMessage()).contains("Rolling out 2");

    pool.render("data-0", "first");
    pool.settle();

    assertThat(pool.instances.keySet()).containsExactlyElementsOf(first);
  }

  @Test
  void aNewVersionWaitsForTheControlPlane() {
    PoolWorld pool = new PoolWorld(2);
    controlPlane(pool, "v1.34.0");
    pool.settle();
    pool.edit(next -> next.getSpec().template.spec.version = "v1.35.0");
    pool.settle();
    assertThat(pool.request().getLaunch().getVersion()).isEqualTo("v1.34.0");
    assertThat(pool.started).isEqualTo(2);

    controlPlane(pool, "v1.35.0");
    pool.settle();

    assertThat(pool.world.machines())
        .extracting(machine -> machine.getSpec().version)
        .containsExactly("v1.35.0", "v1.35.0");
    assertThat(pool.started).isEqualTo(4);
  }

  static void controlPlane(PoolWorld pool, String version) {
    pool.world.publish(
        ControlPlaneDesired.newBuilder()
            .setMeta(World.meta("ManagedControlPlane", "cp", "uid-cp", null))
            .setReplicas(0)
            .setVersion(version)
            .build());
  }

  static void checkHealth(PoolWorld pool) {
    pool.world.apply(
        World.read(
            """
            {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"MachineHealthCheck","metadata":{"name":"check","namespace":"default"},
             "spec":{"clusterName":"c1","selector":{"matchLabels":{"cluster.x-k8s.io/pool-name":"mp"}},
               "checks":{"unhealthyNodeConditions":[{"type":"Ready","status":"False","timeoutSeconds":0}]}}}
            """,
            MachineHealthCheck.class));
    pool.world.publish(
        WorkloadObserved.newBuilder()
            .setMeta(World.meta("Cluster", World.CLUSTER, World.CLUSTER_UID, null))
            .setConnected(true)
            .build());
  }

  @Test
  void aHealthCheckReplacesASickInstance() {
    PoolWorld pool = running(2);
    checkHealth(pool);
    pool.world.nodeReady("i0", false);
    pool.settle();

    assertThat(pool.instances.keySet()).containsExactly("aws:///i1", "aws:///i2");
    assertThat(pool.world.available()).isEqualTo(2);
  }

  @Test
  void anAutoscalerSetsTheReplicasAndItsSurplusIsDrained() {
    PoolWorld pool = running(2);
    pool.edit(
        next -> Objects.setAnnotation(next, Groups.REPLICAS_MANAGED_BY_ANNOTATION, "autoscaler"));
    pool.settle();
    pool.capacity = 4;
    pool.settle();
    assertThat(pool.pool().getSpec().replicas).isEqualTo(4);

    pool.capacity = 3;
    pool.settle();
    assertThat(drains(pool)).isEqualTo(1);

    pool.render("data-1", "second");
    pool.settle(new Random(1), () -> assertThat(pool.world.available()).isGreaterThanOrEqualTo(2));
    assertThat(pool.pool().getStatus().upToDateReplicas).isEqualTo(3);
    assertThat(pool.capacity).isEqualTo(3);
  }

  @Test
  void aStaleListDeletesNoMachineButALostInstanceDoes() {
    PoolWorld pool = running(2);
    pool.hidden.add("aws:///i0");
    pool.settle();
    pool.hidden.clear();
    pool.settle();
    pool.world.cluster.advance(PoolMachines.MISSING_GRACE);
    pool.instances.remove("aws:///i1");
    pool.settle();
    assertThat(pool.world.machines()).hasSize(3).noneMatch(Objects::isDeleting);

    pool.world.wake();
    pool.settle();

    assertThat(pool.world.machines())
        .extracting(machine -> machine.getSpec().providerID)
        .containsExactlyInAnyOrder("aws:///i0", "aws:///i2");
  }

  @Test
  void aCloudThatReplacesItsInstancesIsLeftToDoSo() {
    PoolWorld pool = new PoolWorld(2);
    pool.report.setCloudReplaces(true);
    pool.settle();
    pool.render("data-1", "second");
    pool.edit(next -> next.getSpec().replicas = 1);
    pool.settle();

    assertThat(pool.request().getCapacity()).isEqualTo(1);
    assertThat(pool.world.machines()).hasSize(2).noneMatch(Objects::isDeleting);
  }

  @Test
  void theLimitsOfTheInfrastructurePoolHoldAndAreNamed() {
    PoolWorld pool = new PoolWorld(5);
    pool.report.setMaxSize(2);
    pool.settle();

    assertThat(pool.started).isEqualTo(2);
    assertThat(pool.condition("ScalingUp").getMessage())
        .contains("AWSMachinePool mp allows at most 2 replicas");
  }

  @Test
  void aLargePoolIsRequestedInBatches() {
    PoolWorld pool = new PoolWorld(1_000);
    pool.world.reconcile();

    assertThat(pool.request().getCapacity()).isEqualTo(200);
  }

  @Test
  void aDeletedPoolDrainsAllNodesBeforeItsGroupGoes() {
    PoolWorld pool = running(2);
    pool.world.delete(pool.pool());
    pool.world.react();
    assertThat(pool.request().getDiscarded()).isFalse();

    pool.settle();

    assertThat(drains(pool)).isEqualTo(2);
    assertThat(pool.world.cluster.all(MachinePool.class)).isEmpty();
    assertThat(pool.world.machines()).isEmpty();
    assertThat(pool.world.cluster.views(PoolInstancesDesired.class)).isEmpty();
  }

  @Test
  void aDeletedPoolDrainsTheMachinesThatLostTheirOwner() {
    PoolWorld pool = running(2);
    for (Machine machine : pool.world.machines()) {
      Machine free = Mapper.copy(machine, Machine.class);
      free.getMetadata().setOwnerReferences(List.of());
      pool.world.apply(free);
    }
    pool.world.delete(pool.pool());
    pool.world.react();
    assertThat(pool.request().getDiscarded()).isFalse();

    pool.settle();

    assertThat(drains(pool)).isEqualTo(2);
    assertThat(pool.world.machines()).isEmpty();
  }

  @Test
  void aDeletedPoolDrainsTheInstancesThatHadNoMachineYet() {
    PoolWorld pool = running(0);
    pool.edit(next -> next.getSpec().replicas = 2);
    pool.world.react();
    pool.edit(next -> Objects.setAnnotation(next, Labels.PAUSED, ""));
    pool.settle();
    assertThat(pool.instances).hasSize(2);
    assertThat(pool.world.machines()).isEmpty();

    pool.edit(next -> Objects.setAnnotation(next, Labels.PAUSED, null));
    pool.world.delete(pool.pool());
    pool.settle();

    assertThat(drains(pool)).isEqualTo(2);
    assertThat(pool.world.cluster.all(MachinePool.class)).isEmpty();
  }

  @Test
  void aDeletedClusterWaitsForItsPools() {
    PoolWorld pool = running(2);
    pool.world.cluster(pool.world.cluster.now(), DeletionStage.WORKERS, true);
    pool.world.react();
    assertThat(pool.world.cluster.view(WorkersObserved.class).orElseThrow().getRemainingWorkers())
        .contains("MachinePool/mp");

    pool.settle();

    assertThat(drains(pool)).isZero();
    assertThat(
            pool.world.cluster.view(WorkersObserved.class).orElseThrow().getRemainingWorkerCount())
        .isZero();
  }

  @Test
  void deletionTimeoutsReachTheMachinesInPlace() {
    PoolWorld pool = running(2);
    pool.edit(next -> {
      next.getSpec().template.spec.deletion = new MachineSpec.Deletion();
      next.getSpec().template.spec.deletion.nodeDrainTimeoutSeconds = 60;
    });
    pool.settle();

    assertThat(pool.world.machines())
        .extracting(machine -> machine.getSpec().deletion.nodeDrainTimeoutSeconds)
        .containsExactly(60, 60);
    assertThat(pool.started).isEqualTo(2);
  }

  @Test
  void labelsReachTheMachinesInPlace() {
    PoolWorld pool = running(2);
    pool.edit(next -> {
      next.getSpec().template.metadata = new TemplateMetadata();
      next.getSpec().template.metadata.labels = Map.of("team", "a");
    });
    pool.settle();

    assertThat(pool.world.machines())
        .hasSize(2)
        .allMatch(machine -> Objects.labels(machine).containsKey("team"));
    assertThat(pool.started).isEqualTo(2);
  }
}
