package io.clusterapi.loop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.events.Act;
import io.clusterapi.events.DiscardBootstrap;
import io.clusterapi.events.WorkloadObserved;
import io.clusterapi.loop.messaging.Metas;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.model.core.MachineStatus;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A planner passes on the words of a cloud, which quote a secret. */
class StoredMessagesTest {
  private static final String SAID = "GET https://me:hunter2@example.org/a failed";
  private static final String SHOWN = "GET https://[hidden]@example.org/a failed";

  private Function<ClusterSnapshot, List<Effect>> planner;
  private final TestCluster cluster =
      new TestCluster(
          new TestService(Owner.MACHINE, List.of(), List.of(known -> planner.apply(known))),
          "default",
          "c1");

  @Test
  void aConditionIsStoredWithoutTheSecretAndOnlyOnce() {
    cluster.put(machine());
    planner = known -> setCondition(known, "Ready", SAID);

    assertThat(cluster.reconcile().faults()).isEmpty();

    assertThat(message("Ready")).isEqualTo(SHOWN);
    assertThat(cluster.reconcile().isIdle()).isTrue();
  }

  /** Its writer would restore it, and the two would write in turns forever. */
  @Test
  void theConditionOfAnotherWriterStays() {
    cluster.put(withCondition(machine(), "UpToDate", SAID));
    planner = known -> setCondition(known, "Ready", "fine");

    cluster.reconcile();

    assertThat(message("Ready")).isEqualTo("fine");
    assertThat(message("UpToDate")).isEqualTo(SAID);
  }

  @Test
  void aStateIsPublishedWithoutTheSecretAndOnlyOnce() {
    WorkloadObserved state =
        WorkloadObserved.newBuilder()
            .setMeta(Metas.identity(cluster.put(machine()), "c1"))
            .setMessage(SAID)
            .setActs(List.of(new Act("Lost", SAID, "")))
            .build();
    planner = _ -> List.of(new Effect.Publish("capi.workload.observed.v1", state));

    assertThat(cluster.reconcile().transition().records().toString())
        .contains(SHOWN)
        .doesNotContain("hunter2");
    assertThat(cluster.reconcile().isIdle()).isTrue();
    assertThat(state.getActs().getFirst().getMessage()).as("the planner's record").isEqualTo(SAID);
  }

  @Test
  void aCommandIsSentWithoutTheSecret() {
    DiscardBootstrap command =
        DiscardBootstrap.newBuilder()
            .setId("1")
            .setAct(new Act("Failed", SAID, ""))
            .setNamespace("default")
            .setCluster("c1")
            .setName("m")
            .build();
    planner = _ -> List.of(new Effect.Send("capi.bootstrap.commands.v1", command));

    assertThat(cluster.reconcile().sent(DiscardBootstrap.class))
        .extracting(sent -> sent.getAct().getMessage())
        .containsExactly(SHOWN);
  }

  private String message(String type) {
    return Conditions.message(cluster.get(Machine.class, "m").getStatus().conditions, type);
  }

  private static List<Effect> setCondition(ClusterSnapshot known, String type, String message) {
    Machine copy =
        Mapper.fromTree(
            Mapper.toTree(known.named(Machine.class, "m").orElseThrow()), Machine.class);
    return List.of(
        new Effect.Update(withCondition(copy, type, message), TestCluster.because("it failed")));
  }

  private static Machine withCondition(Machine machine, String type, String message) {
    if (machine.getStatus() == null) {
      machine.setStatus(new MachineStatus());
    }
    machine.getStatus().conditions =
        Conditions.set(
            machine.getStatus().conditions,
            Conditions.of(type, false, "Not" + type, message),
            null,
            Instant.EPOCH);
    return machine;
  }

  private static Machine machine() {
    Machine machine = new Machine();
    machine.setMetadata(
        new ObjectMetaBuilder()
            .withName("m")
            .withLabels(Map.of("cluster.x-k8s.io/cluster-name", "c1"))
            .build());
    machine.setSpec(new MachineSpec());
    machine.getSpec().clusterName = "c1";
    return machine;
  }
}
