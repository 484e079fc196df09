package io.clusterapi.provider.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.Act;
import io.clusterapi.events.DeprovisionMachine;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.infrastructure.aws.AWSMachine;
import io.clusterapi.provider.contract.ProviderCluster;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Commands that arrive after their Machine was deleted: late, or published again from the dead
 * letters.
 */
class LateCommandsTest {
  private final ProviderCluster snapshot = ProviderCluster.withoutPlanners();

  @Test
  void aLateCommandDoesNotDeleteTheHostOfANewMachineOfTheSameName() {
    told("second");
    host("second");
    assertThat(giveBack("first")).isEmpty();
  }

  @Test
  void aLateCommandDoesNotDeleteAHostThatANewMachineDoesNotOwnYet() {
    told("second");
    host();
    assertThat(giveBack("first")).isEmpty();
  }

  @Test
  void theHostIsDeletedThoughItsMachineIsGone() {
    host("first");
    assertThat(giveBack("first")).singleElement().isInstanceOf(Effect.Delete.class);
  }

  /** After both are restored from a backup, the owner reference has an outdated UID. */
  @Test
  void anExistingMachineDeletesItsHostInSpiteOfAnOutdatedOwnerReference() {
    told("restored");
    host("before");
    assertThat(giveBack("restored")).singleElement().isInstanceOf(Effect.Delete.class);
  }

  @Test
  void aCommandOfAnOlderServiceWithoutUidIsAccepted() {
    told("second");
    host("second");
    assertThat(giveBack("")).singleElement().isInstanceOf(Effect.Delete.class);
  }

  private List<Effect> giveBack(String uid) {
    DeprovisionMachine command =
        DeprovisionMachine.newBuilder()
            .setId("deprovision")
            .setAct(Act.newBuilder().setReason("Test").setMessage("a test").build())
            .setNamespace(snapshot.namespace())
            .setCluster(snapshot.cluster())
            .setName("m")
            .setMachineUid(uid)
            .build();
    return new DeprovisionMachineHandler<>(AWSMachine.class).apply(command, snapshot);
  }

  private void host(String... owners) {
    AWSMachine host = new AWSMachine();
    host.setMetadata(
        new ObjectMetaBuilder()
            .withName("m")
            .withLabels(Map.of(Marks.CLUSTER_NAME, "demo"))
            .build());
    host.getMetadata().setOwnerReferences(new ArrayList<>());
    for (String uid : owners) {
      host.getMetadata()
          .getOwnerReferences()
          .add(
              new OwnerReferenceBuilder()
                  .withApiVersion("cluster.x-k8s.io/v1beta2")
                  .withKind("Machine")
                  .withName("m")
                  .withUid(uid)
                  .build());
    }
    snapshot.add(host);
  }

  private void told(String uid) {
    snapshot.publish(
        MachineDesired.newBuilder()
            .setMeta(
                Meta.newBuilder()
                    .setApiVersion("cluster.x-k8s.io/v1beta2")
                    .setKind("Machine")
                    .setNamespace(snapshot.namespace())
                    .setName("m")
                    .setUid(uid)
                    .setCluster(snapshot.cluster())
                    .setResourceVersion(1)
                    .setCreatedAt(Instant.EPOCH)
                    .build())
            .build());
  }
}
