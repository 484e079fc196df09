package io.clusterapi.loop.runtime.round;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.loop.messaging.Metas;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.plan.Published;
import io.clusterapi.loop.runtime.snapshot.ClusterState.LoadedObject;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Cluster;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.core.MachineStatus;
import io.clusterapi.schemas.Topics;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Which changes may wait for others, and which are told as what was declared. */
class ChangeSignificanceTest {
  private final ChangeSignificance significance =
      new ChangeSignificance(
          List.of(
              new Published<>(
                  Machine.class,
                  Topics.MACHINE_DESIRED,
                  (machine, meta, _) ->
                      MachineDesired.newBuilder()
                          .setMeta(meta)
                          .setControlPlane(meta.getLabels().containsKey("control-plane"))
                          .setVersion(machine.getSpec().version)
                          .build(),
                  Topics.MACHINE_OBSERVED,
                  (machine, meta, _) ->
                      MachineObserved.newBuilder()
                          .setMeta(meta)
                          .setWaitingForPreTerminateHook(
                              "WaitingForHook"
                                  .equals(
                                      Conditions.reason(
                                          machine.getStatus().conditions, "Deleting")))
                          .setConditions(Metas.conditions(machine.getStatus().conditions))
                          .build())));

  @Test
  void aMessageMayWait() {
    assertThat(mayWait("Ready", "False", "Waiting", "1 of 6", "False", "Waiting", "2 of 6"))
        .isTrue();
  }

  @Test
  void whetherWhatDoesNotHoldIsFalseOrUnknownMayWait() {
    assertThat(mayWait("Ready", "False", "Waiting", "", "Unknown", "Waiting", "")).isTrue();
  }

  @Test
  void theTruthOfWhatSomebodyActsOnMayNot() {
    assertThat(mayWait("Ready", "False", "Waiting", "", "True", "Ready", "")).isFalse();
    assertThat(mayWait("NodeHealthy", "True", "Healthy", "", "Unknown", "Gone", "")).isFalse();
  }

  @Test
  void theTruthOfWhatOnlyShowsWhereThingsStandMay() {
    assertThat(mayWait("SubnetsReady", "False", "Waiting", "", "True", "Ready", "")).isTrue();
  }

  @Test
  void aReasonThatOthersAreToldAsAFactMayNot() {
    assertThat(mayWait("Deleting", "True", "Draining", "", "True", "WaitingForHook", "")).isFalse();
  }

  @Test
  void theFreshnessOfAClusterMayWaitUnlessAnotherFieldChanges() throws IOException {
    String dated = "\"freshness\":{\"version\":\"v1.35.0\"}";
    LoadedObject before = cluster("Provisioning", "");
    LoadedObject reported = cluster("Provisioning", "," + dated);
    LoadedObject upgraded = cluster("Provisioning", "," + dated.replace("35", "36"));

    assertThat(significance.mayWait(before, reported)).isTrue();
    assertThat(significance.mayWait(reported, upgraded)).isTrue();
    assertThat(significance.mayWait(reported, before)).isTrue();
    assertThat(significance.mayWait(before, cluster("Provisioned", "," + dated))).isFalse();
    assertThat(significance.mayWait(reported, cluster("Provisioning", ",\"observedGeneration\":1")))
        .isFalse();
  }

  @Test
  void whatIsDeclaredIsToldAgainWhenItReadsOtherwise() {
    LoadedObject before = machine(_ -> {});
    assertThat(significance.declaresTheSame(before, machine(of -> of.getSpec().version = "v2")))
        .isFalse();
    assertThat(
            significance.declaresTheSame(
                before, machine(of -> of.getMetadata().setLabels(Map.of("control-plane", "")))))
        .isFalse();
  }

  @Test
  void whatAPlannerWroteDownInASpecificationIsNotDeclaredToOthersAgain() {
    LoadedObject found =
        machine(of -> {
          of.getSpec().providerID = "aws:///a/i-1";
          of.getMetadata().setGeneration(2L);
        });
    assertThat(significance.declaresTheSame(machine(_ -> {}), found)).isTrue();
  }

  private boolean mayWait(
      String type,
      String status,
      String reason,
      String message,
      String nextStatus,
      String nextReason,
      String nextMessage) {
    return significance.mayWait(
        machine(of -> of.getStatus().conditions = condition(type, status, reason, message)),
        machine(of ->
            of.getStatus().conditions = condition(type, nextStatus, nextReason, nextMessage)));
  }

  private static List<Condition> condition(
      String type, String status, String reason, String message) {
    return List.of(
        new ConditionBuilder()
            .withType(type)
            .withStatus(status)
            .withReason(reason)
            .withMessage(message)
            .withLastTransitionTime("2026-01-01T00:00:00Z")
            .build());
  }

  private static LoadedObject cluster(String phase, String otherFields) throws IOException {
    String text =
        """
        {"apiVersion":"cluster.x-k8s.io/v1beta2","kind":"Cluster","metadata":{"name":"c1"},
         "status":{"phase":"%s"%s}}
        """
            .formatted(phase, otherFields);
    ObjectNode tree = Mapper.json().readValue(text, ObjectNode.class);
    return LoadedObject.of(
        new StoredResource(Kinds.of(Cluster.class), "u2", "default", "c1", "c1", 1, tree),
        (com.fasterxml.jackson.databind.JsonNode) null);
  }

  private static LoadedObject machine(Consumer<Machine> change) {
    Machine machine = new Machine();
    machine.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace("default")
            .withName("m1")
            .withUid("u1")
            .withGeneration(1L)
            .build());
    machine.setSpec(new MachineSpec());
    machine.getSpec().version = "v1";
    machine.setStatus(new MachineStatus());
    change.accept(machine);
    ObjectNode tree = Mapper.toTree(machine);
    return LoadedObject.of(
        new StoredResource(Kinds.of(Machine.class), "u1", "default", "m1", "c1", 1, tree),
        (com.fasterxml.jackson.databind.JsonNode) null);
  }
}
