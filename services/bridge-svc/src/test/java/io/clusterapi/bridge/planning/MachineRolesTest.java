package io.clusterapi.bridge.planning;

import static io.clusterapi.bridge.planning.Contract.V1BETA1;
import static io.clusterapi.bridge.planning.Contract.V1BETA2;
import static io.clusterapi.bridge.planning.HostWrite.Action.CLONE;
import static io.clusterapi.bridge.planning.HostWrite.Action.DELETE;
import static io.clusterapi.bridge.planning.HostWrite.Action.OWN;
import static io.clusterapi.bridge.planning.Scene.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.Address;
import io.clusterapi.events.BootstrapObserved;
import io.clusterapi.events.Condition;
import io.clusterapi.events.ConditionStatus;
import io.clusterapi.events.InfraMachineObserved;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.events.Meta;
import io.clusterapi.events.Owner;
import io.clusterapi.events.Reference;
import io.clusterapi.model.Groups;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MachineRolesTest {
  private static final String TEMPLATE = "machine.cluster.x-k8s.io/infrastructure-template";
  private static final String OWNED =
      "'metadata': {'uid': 'u', 'labels': {'cluster.x-k8s.io/cluster-name': 'demo'}, 'ownerReferences':"
          + " [{'apiVersion': 'cluster.x-k8s.io/v1beta2', 'kind': 'Machine', 'name': 'm', 'uid': 'uid-m', 'controller': true}]}";
  private static final ObjectName HOST =
      new ObjectName(Groups.INFRASTRUCTURE, "ToyMachine", "team", "m");

  private final Scene scene = new Scene(new InfraMachineRole(), new BootstrapRole());
  private HostObject template;

  @BeforeEach
  void declare() {
    template =
        scene.put(
            "ToyMachineTemplate small",
            V1BETA2,
            "{'apiVersion': 'g/v1', 'metadata': {'ownerReferences': [{'uid': 'uid-demo'}]},"
                + " 'spec': {'template': {'metadata': {'labels': {'size': 's'}}, 'spec': {'password': 'hush'}}}}");
    scene.cluster.publish(machine().build());
  }

  private static Meta.Builder meta() {
    return Scene.meta("Machine", "m")
        .setOwners(List.of(new Owner("x/v1", "ToyControlPlane", "cp", "uid-cp", true)))
        .setAnnotations(Map.of(TEMPLATE, "ToyMachineTemplate." + Groups.INFRASTRUCTURE + "/small"));
  }

  private static MachineDesired.Builder machine() {
    return MachineDesired.newBuilder()
        .setMeta(meta().build())
        .setBootstrapRef(new Reference(Groups.BOOTSTRAP, "KubeadmConfig", "m"))
        .setInfrastructureRef(new Reference(Groups.INFRASTRUCTURE, "ToyMachine", "m"));
  }

  private void deleteUpTo(String reason) {
    Meta deleted = meta().setDeletedAt(Instant.EPOCH).build();
    scene.cluster.publish(
        MachineDesired.newBuilder(scene.cluster.view(MachineDesired.class).orElseThrow())
            .setMeta(deleted)
            .build());
    scene.cluster.publish(
        MachineObserved.newBuilder()
            .setMeta(deleted)
            .setConditions(
                List.of(
                    new Condition("Deleting", ConditionStatus.TRUE, reason, "", Instant.EPOCH, 0L)))
            .build());
  }

  private Optional<InfraMachineObserved> record() {
    return scene.cluster.view(InfraMachineObserved.class);
  }

  private Condition ready() {
    return record().orElseThrow().getConditions().getFirst();
  }

  @Test
  void theRecordIsCommittedWithTheCloneAndNeitherHoldsTheTemplate() {
    HostWrite write = scene.plan().getFirst();

    assertThat(write.action()).isEqualTo(CLONE);
    assertThat(ready().getReason()).isEqualTo("Cloning");
    assertThat(scene.operations().toString() + record()).doesNotContain("hush");
    assertThat(scene.cluster.view(BootstrapObserved.class)).as("our own kind").isEmpty();
    assertThat(write.cloneFrom(template))
        .isEqualTo(
            json(
                """
                {'apiVersion': 'g/v1', 'kind': 'ToyMachine', 'spec': {'password': 'hush'}, 'metadata': {
                  'namespace': 'team', 'name': 'm', 'labels': {'size': 's', 'cluster.x-k8s.io/cluster-name': 'demo'},
                  'annotations': {'cluster.x-k8s.io/cloned-from-name': 'small',
                    'cluster.x-k8s.io/cloned-from-groupkind': 'ToyMachineTemplate.infrastructure.cluster.x-k8s.io'},
                  'ownerReferences': [{'apiVersion': 'cluster.x-k8s.io/v1beta2', 'kind': 'Machine', 'name': 'm',
                    'uid': 'uid-m', 'controller': true, 'blockOwnerDeletion': true}]}}\
                """));
  }

  @Test
  void anOldEventClonesNothing() {
    HostWrite write = scene.plan().getFirst();

    assertThat(write.isWantedBy(json("{'metadata': {'uid': 'uid-m'}}"))).isTrue();
    assertThat(
            List.of(
                "{'metadata': {'uid': 'successor'}}",
                "{'metadata': {'uid': 'uid-m', 'deletionTimestamp': 'x'}}",
                "{'metadata': {'uid': 'uid-m', 'annotations': {'cluster.x-k8s.io/paused': ''}}}",
                "{'metadata': {'uid': 'uid-m'}, 'spec': {'providerID': 'toy://1'}}"))
        .noneMatch(current -> write.isWantedBy(json(current)));
  }

  @Test
  void aLostMachineIsNotClonedAgain() {
    scene.cluster.publish(machine().setProviderId("toy://1").build());

    assertThat(scene.plan()).isEmpty();
    assertThat(record()).isEmpty();
  }

  @Test
  void aTemplateOfAnotherKindIsNotCloned() {
    scene.put("Vault small", V1BETA2, "{}");
    Meta other = meta().setAnnotations(Map.of(TEMPLATE, "Vault.example.com/small")).build();
    scene.cluster.publish(machine().setMeta(other).build());

    assertThat(scene.plan()).isEmpty();
    assertThat(ready().getMessage()).isEqualTo("ToyMachine m does not exist");
  }

  @Test
  void theClusterOwnsTheTemplate() {
    scene.put("ToyMachine m", V1BETA2, "{" + OWNED + "}");
    HostObject shared =
        scene.put(
            "ToyMachineTemplate small",
            V1BETA2,
            "{'metadata': {'ownerReferences': [{'kind': 'Cluster', 'name': 'other'}]}}");

    assertThat(scene.plan().getFirst().planOwnership(shared).orElseThrow().findValuesAsText("name"))
        .containsExactly("other", "demo");
  }

  @Test
  void eachContractHasItsOwnFields() {
    String fields =
        "{%s, 'spec': {'providerID': 'toy://1', 'failureDomain': 'a'}, 'status': {'addresses': [{'type': 'InternalIP', 'address': '10.0.0.1'}], %s}}";
    scene.put("ToyMachine m", V1BETA2, fields.formatted(OWNED, "'ready': true"));
    assertThat(scene.plan()).isEmpty();
    assertThat(record().orElseThrow().getProvisioned()).isFalse();

    for (Map.Entry<Contract, String> version :
        Map.of(V1BETA1, "'ready': true", V1BETA2, "'initialization': {'provisioned': true}")
            .entrySet()) {
      scene.put("ToyMachine m", version.getKey(), fields.formatted(OWNED, version.getValue()));
      scene.plan();
      InfraMachineObserved host = record().orElseThrow();
      assertThat(host.getProvisioned()).isTrue();
      assertThat(host.getProviderId()).isEqualTo("toy://1");
      assertThat(host.getFailureDomain()).isEqualTo("a");
      assertThat(host.getAddresses()).containsExactly(new Address("InternalIP", "10.0.0.1"));
    }
  }

  @Test
  void aTerminalFailureShowsAsReadyAndIsBounded() {
    String status =
        "'status': {'failureMessage': '%s', 'conditions': [7, {'lastTransitionTime': 'x'}]}";
    scene.put(
        "ToyMachine m", V1BETA1, "{" + OWNED + "," + status.formatted("e".repeat(9000)) + "}");
    scene.plan();

    assertThat(ready().getReason()).isEqualTo("ProviderFailed");
    assertThat(ready().getMessage()).hasSize(1024);
  }

  @Test
  void theMachineTakesOverTheCloneOfItsControlPlane() {
    HostObject clone =
        scene.put(
            "ToyMachine m",
            V1BETA2,
            "{'metadata': {'resourceVersion': '7', 'ownerReferences': [{'uid': 'uid-cp', 'controller': true}, {'uid': 'third'}]}}");
    HostWrite write = scene.plan().getFirst();

    assertThat(write.action()).isEqualTo(OWN);
    assertThat(write.planOwnership(clone).orElseThrow().findValuesAsText("uid"))
        .containsExactly("third", "uid-m");
    assertThat(write.planOwnership(clone).orElseThrow().at("/metadata/resourceVersion").asText())
        .isEqualTo("7");
  }

  @Test
  void theObjectOfAnotherMachineIsNeitherUsedNorDeleted() {
    scene.put(
        "ToyMachine m",
        V1BETA1,
        "{" + OWNED.replace("m'", "n'") + ", 'spec': {'providerID': 'toy://1'}}");
    assertThat(scene.plan()).isEmpty();
    assertThat(ready().getMessage()).startsWith("ToyMachine m is already owned by Machine n");
    assertThat(record().orElseThrow().getProviderId()).isEmpty();

    deleteUpTo("WaitingForInfrastructureDeletion");
    assertThat(scene.plan()).isEmpty();
    assertThat(record()).isEmpty();
  }

  @Test
  void aPauseStopsWritesButNotReports() {
    scene.cluster.publish(Scene.desiredCluster().setPaused(true).build());
    assertThat(scene.plan()).isEmpty();

    scene.put("ToyMachine m", V1BETA2, "{" + OWNED + ", 'spec': {'providerID': 'toy://1'}}");
    deleteUpTo("WaitingForInfrastructureDeletion");
    assertThat(scene.plan()).isEmpty();
    assertThat(record().orElseThrow().getProviderId()).isEqualTo("toy://1");
  }

  @Test
  void deletionTakesTheHostAfterTheDrainAndTheConfigurationAfterTheHost() {
    scene.cluster.publish(
        machine().setBootstrapRef(new Reference(Groups.BOOTSTRAP, "ToyConfig", "m")).build());
    scene.put("ToyMachine m", V1BETA2, "{" + OWNED + "}");
    scene.put(
        "ToyConfig m",
        V1BETA1,
        "{" + OWNED + ", 'status': {'ready': true, 'dataSecretName': 'd'}}");
    deleteUpTo("DrainingNode");
    assertThat(scene.plan()).isEmpty();
    assertThat(scene.cluster.view(BootstrapObserved.class).orElseThrow().getDataSecretCreated())
        .isTrue();

    for (Map.Entry<String, String> stage :
        List.of(
            Map.entry("WaitingForInfrastructureDeletion", "ToyMachine m"),
            Map.entry("WaitingForBootstrapDeletion", "ToyConfig m"))) {
      deleteUpTo(stage.getKey());
      assertThat(scene.plan())
          .singleElement()
          .matches(write -> write.action() == DELETE)
          .matches(write -> write.object().toString().equals(stage.getValue()));
      scene.host.remove(stage.getValue());
      scene.finishWrites();
      assertThat(scene.plan()).isEmpty();
      assertThat(record()).isEmpty();
    }
    assertThat(scene.cluster.view(BootstrapObserved.class)).isEmpty();
  }

  @Test
  void aMachineCannotGoWhileItsCloneIsUnderWay() {
    scene.plan();
    deleteUpTo("WaitingForInfrastructureDeletion");
    scene.plan();
    assertThat(record()).isPresent();

    scene.put("ToyMachine m", V1BETA2, "{" + OWNED + "}");
    scene.finishWrites();
    assertThat(scene.plan()).extracting(HostWrite::action).containsExactly(DELETE);
  }

  @Test
  void aRestartKeepsTheRecordUntilTheHostHasListed() {
    scene.put("ToyMachine m", V1BETA2, "{" + OWNED + ", 'spec': {'providerID': 'toy://1'}}");
    scene.plan();
    InfraMachineObserved before = record().orElseThrow();

    scene.host.put("ToyMachine m", Lookup.pending("wait"));
    deleteUpTo("WaitingForInfrastructureDeletion");
    assertThat(scene.plan()).isEmpty();
    assertThat(record()).contains(before);

    scene.host.put("ToyMachine m", Lookup.withoutContract(HOST));
    scene.plan();
    assertThat(record().orElseThrow().getProviderId()).isEqualTo("toy://1");
    assertThat(ready().getReason()).isEqualTo("KindNotUsable");
  }

  @Test
  void everyObstacleIsReportedAndNoneHoldsUpTheDeletion() {
    scene.plan();
    scene.cluster.stumble(scene.operations().getFirst().id(), "RefusedByHost", "quota");
    assertThat(scene.plan()).hasSize(1);
    assertThat(ready().getMessage()).isEqualTo("quota");

    scene.host.clear();
    assertThat(scene.plan()).isEmpty();
    assertThat(ready().getMessage()).isEqualTo("ToyMachineTemplate small does not exist");

    scene.host.put("ToyMachine m", Lookup.notInstalled(HOST));
    scene.plan();
    assertThat(ready().getMessage()).contains("no CustomResourceDefinition for ToyMachine.infra");

    deleteUpTo("WaitingForInfrastructureDeletion");
    scene.plan();
    assertThat(record()).isEmpty();
  }
}
