package io.clusterapi.machine.planning.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.ControlPlaneDesired;
import io.clusterapi.events.ControlPlaneMachinesObserved;
import io.clusterapi.events.MachineReport;
import io.clusterapi.events.ReportedCondition;
import io.clusterapi.machine.planning.World;
import io.clusterapi.machine.planning.state.Labels;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineReadinessGate;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a control plane tells of its Machines appears there. */
class ControlPlaneReportsTest {
  private final World world = new World();

  @BeforeEach
  void aMachineOfTheControlPlaneRuns() {
    Machine machine = World.standalone("m");
    machine.getMetadata().setLabels(new HashMap<>(Map.of(Labels.CONTROL_PLANE, "")));
    MachineReadinessGate gate = new MachineReadinessGate();
    gate.conditionType = "EtcdPodHealthy";
    machine.getSpec().readinessGates = List.of(gate);
    world.cluster.put(machine);
    world.settle();
  }

  @AfterEach
  void noPlannerFailed() {
    assertThat(world.cluster.faults()).isEmpty();
  }

  @Test
  void aMachineIsReadyOnlyWhileItsPartOfTheControlPlaneIs() {
    assertThat(Conditions.isTrue(conditions(), "Ready")).isFalse();
    tell(List.of(), reported("EtcdPodHealthy", ConditionStatus.TRUE, "Running"));
    assertThat(Conditions.isTrue(conditions(), "Ready")).isTrue();
    tell(List.of(), reported("EtcdPodHealthy", ConditionStatus.FALSE, "Failed"));
    assertThat(Conditions.isFalse(conditions(), "Ready")).isTrue();
    assertThat(world.cluster.reconcile().isIdle()).isTrue();
  }

  @Test
  void aMachineSaysInWhatItIsOutdated() {
    tell(List.of("KubeadmConfig is not up-to-date"));
    assertThat(Conditions.message(conditions(), "UpToDate"))
        .isEqualTo("* KubeadmConfig is not up-to-date");
  }

  /** The report of a remediation may come after the Machine has recovered. */
  @Test
  void onlyAMarkedMachineSaysWhyItIsNotReplaced() {
    ReportedCondition waits =
        reported("OwnerRemediated", ConditionStatus.FALSE, "RemediationDeferred");
    tell(List.of(), waits);
    assertThat(Conditions.has(conditions(), "OwnerRemediated")).isFalse();

    mark(false);
    tell(List.of(), waits);
    assertThat(Conditions.reason(conditions(), "OwnerRemediated")).isEqualTo("RemediationDeferred");

    mark(true);
    tell(List.of(), waits);
    assertThat(Conditions.has(conditions(), "OwnerRemediated")).isFalse();
  }

  @Test
  void aMachineWithoutAControllerGoesToTheLivingControlPlaneThatReportsIt() {
    tell(List.of());
    assertThat(Objects.controller(world.machine("m"))).isEmpty();
    ControlPlaneDesired controlPlane =
        ControlPlaneDesired.newBuilder()
            .setMeta(World.meta("KubeadmControlPlane", "kcp", "uid-kcp", null))
            .setReplicas(1)
            .setVersion("v1.35.3")
            .build();
    world.cluster.publish(controlPlane);
    world.cluster.reconcile(List.of(), List.of(controlPlane), Set.of(), false);
    assertThat(world.machine("m").getMetadata().getOwnerReferences())
        .extracting(OwnerReference::getUid)
        .containsExactly("uid-kcp");
    assertThat(Objects.annotations(world.machine("m"))).containsKey(Labels.KCP_HOOK);
  }

  @Test
  void aDeletedMachineIsDrainedOnlyWhenItsControlPlaneCanSpareIt() {
    deleteWhileItServes();
    assertThat(Conditions.reason(conditions(), "Deleting")).isEqualTo("Deleting");

    hold();
    assertThat(Conditions.message(conditions(), "Deleting")).isEqualTo("it is the last");
    assertThat(MemberDeletionGuard.holds(world.machine("m"))).isTrue();
    assertThat(world.machine("m").getStatus().deletion.nodeDrainStartTime).isNull();

    tell(List.of(), reported("EtcdPodHealthy", ConditionStatus.FALSE, "Deleting"));
    assertThat(Conditions.reason(conditions(), "Deleting")).isEqualTo("DrainingNode");
    assertThat(MemberDeletionGuard.holds(world.machine("m"))).isFalse();

    hold();
    assertThat(world.machine("m").getStatus().deletion.nodeDrainStartTime).isNull();
  }

  @Test
  void aHoldEndsWithTheHookOfTheControlPlane() {
    deleteWhileItServes();
    hold();

    setHook(null);
    world.settle();

    assertThat(world.story).contains("deprovision m");
  }

  private void deleteWhileItServes() {
    Machine other = World.standalone("other");
    other.getMetadata().setLabels(new HashMap<>(Map.of(Labels.CONTROL_PLANE, "")));
    world.cluster.put(other);
    setHook("");
    world.settle();
    tell(List.of(), reported("EtcdPodHealthy", ConditionStatus.TRUE, "Running"));
    world.cluster.delete(world.machine("m"));
    world.settle();
  }

  private void setHook(String value) {
    Machine machine = world.machine("m");
    Objects.setAnnotation(machine, Labels.KCP_HOOK, value);
    world.cluster.put(machine);
  }

  private void hold() {
    ReportedCondition hold = reported("Deleting", ConditionStatus.TRUE, "WaitingForReplacement");
    hold.setMessage("it is the last");
    tell(List.of(), hold);
  }

  private void mark(boolean healthy) {
    Machine machine = world.machine("m");
    List<Condition> next =
        Conditions.set(
            machine.getStatus().conditions,
            Conditions.of(
                "HealthCheckSucceeded",
                healthy,
                healthy ? "HealthCheckSucceeded" : "UnhealthyNode",
                ""),
            1L,
            world.cluster.now());
    machine.getStatus().conditions =
        healthy
            ? next
            : Conditions.set(
                next,
                Conditions.of("OwnerRemediated", false, "WaitingForRemediation", ""),
                1L,
                world.cluster.now());
    world.cluster.put(machine);
  }

  private void tell(List<String> outdated, ReportedCondition... conditions) {
    ControlPlaneMachinesObserved told =
        ControlPlaneMachinesObserved.newBuilder()
            .setMeta(World.meta("KubeadmControlPlane", "kcp", "uid-kcp", null))
            .setMachines(
                List.of(
                    MachineReport.newBuilder()
                        .setName("m")
                        .setUid(world.machine("m").getMetadata().getUid())
                        .setConditions(List.of(conditions))
                        .setOutdated(outdated)
                        .build()))
            .build();
    world.cluster.publish(told);
    world.cluster.reconcile(List.of(), List.of(told), Set.of(), false);
  }

  private static ReportedCondition reported(String type, ConditionStatus status, String reason) {
    return ReportedCondition.newBuilder().setType(type).setStatus(status).setReason(reason).build();
  }

  private List<Condition> conditions() {
    return world.machine("m").getStatus().conditions;
  }
}
