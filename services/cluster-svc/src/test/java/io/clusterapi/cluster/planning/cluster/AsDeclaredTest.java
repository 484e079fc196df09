package io.clusterapi.cluster.planning.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.cluster.planning.ClusterWorld;
import io.clusterapi.cluster.planning.workload.KubeadmObservation;
import io.clusterapi.events.Condition;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.ControlPlaneObserved;
import io.clusterapi.events.DeletionStage;
import io.clusterapi.events.InfraClusterObserved;
import io.clusterapi.events.WorkersObserved;
import io.clusterapi.model.conditions.Reconciling;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What keeps a Cluster from being AsDeclared, although all its Machines are up to date. */
class AsDeclaredTest {
  private final ClusterWorld world = new ClusterWorld();

  @BeforeEach
  void everyMachineIsUpToDate() {
    world.create();
    world.infrastructure(true, "lb.example.org");
    world.controlPlane(true, true);
    world.workers(DeletionStage.NONE, 2);
    world.link(true, world.cluster.now());
    world.cluster.publish(
        WorkersObserved.newBuilder(world.cluster.view(WorkersObserved.class).orElseThrow())
            .setConditions(
                List.of(
                    condition("WorkersAvailable", ConditionStatus.TRUE, "Available"),
                    condition("ControlPlaneMachinesReady", ConditionStatus.TRUE, "Ready"),
                    condition("WorkerMachinesReady", ConditionStatus.TRUE, "Ready"),
                    condition("ControlPlaneMachinesUpToDate", ConditionStatus.TRUE, "UpToDate"),
                    condition("WorkerMachinesUpToDate", ConditionStatus.TRUE, "UpToDate")))
            .build());
    world.reconcile();
  }

  @Test
  void aNetworkThatWasNotReadIsNotAsDeclared() {
    assertThat(world.reason(Reconciling.TYPE)).isEqualTo("NetworkNotVerified");
    assertThat(world.isTrue(Reconciling.TYPE)).isFalse();

    readKubeadmConfig();
    assertThat(world.reason(Reconciling.TYPE)).isEqualTo("AsDeclared");
  }

  @Test
  void theClusterRepeatsTheDifferenceOfItsInfrastructureWhileItLasts() {
    readKubeadmConfig();
    InfraClusterObserved infra = world.cluster.view(InfraClusterObserved.class).orElseThrow();
    Condition differs = condition(Reconciling.NETWORK, ConditionStatus.FALSE, Reconciling.DIFFERS);

    world.cluster.publish(
        InfraClusterObserved.newBuilder(infra)
            .setConditions(List.of(infra.getConditions().getFirst(), differs))
            .build());
    world.reconcile();
    assertThat(world.message(Reconciling.NETWORK)).contains("AWSCluster", differs.getMessage());
    assertThat(world.reason(Reconciling.TYPE)).isEqualTo(Reconciling.DIFFERS);

    world.cluster.publish(infra);
    world.reconcile();
    assertThat(world.reason(Reconciling.NETWORK)).isEmpty();
    assertThat(world.reason(Reconciling.TYPE)).isEqualTo("AsDeclared");
  }

  @ParameterizedTest
  @CsvSource({"Paused, TRUE, Paused", "AddOnsUpToDate, FALSE, NotUpToDate"})
  void aControlPlaneThatDoesNotApplyItsSpecIsReported(
      String type, ConditionStatus status, String reason) {
    readKubeadmConfig();
    ControlPlaneObserved plane = world.cluster.view(ControlPlaneObserved.class).orElseThrow();

    world.cluster.publish(
        ControlPlaneObserved.newBuilder(plane)
            .setConditions(
                List.of(plane.getConditions().getFirst(), condition(type, status, reason)))
            .build());
    world.reconcile();
    assertThat(world.reason(Reconciling.TYPE)).isEqualTo(reason);
    assertThat(world.isTrue(Reconciling.TYPE)).isFalse();

    world.cluster.publish(plane);
    world.reconcile();
    assertThat(world.reason(Reconciling.TYPE)).isEqualTo("AsDeclared");
  }

  private void readKubeadmConfig() {
    world.cluster.notice(
        world.cluster().getMetadata().getUid(),
        new KubeadmObservation("lb.example.org:6443", List.of(), "", "", ""));
    world.reconcile();
  }

  private static Condition condition(String type, ConditionStatus status, String reason) {
    return new Condition(type, status, reason, "about " + type, Instant.EPOCH, 0L);
  }
}
