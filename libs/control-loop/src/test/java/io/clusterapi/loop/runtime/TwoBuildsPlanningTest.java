package io.clusterapi.loop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.Act;
import io.clusterapi.events.DiscardBootstrap;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.loop.persistence.SystemMetadata;
import io.clusterapi.loop.persistence.Transition;
import io.clusterapi.loop.plan.ClusterKey;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.loop.runtime.round.PlanningRound;
import io.clusterapi.loop.runtime.snapshot.ClusterState;
import io.clusterapi.loop.runtime.snapshot.SharedReaders;
import io.clusterapi.loop.runtime.snapshot.WorkingSnapshot;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.feature.Feature;
import io.clusterapi.model.feature.Features;
import io.clusterapi.schemas.Topics;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A planner on objects that a newer build stored, and a newer planner below its feature level. */
class TwoBuildsPlanningTest {

  record Memory(int tries) {}

  private static final class Machines implements Controller<Machine> {
    @Override
    public Class<Machine> type() {
      return Machine.class;
    }

    @Override
    public ResourcePlan<Machine> plan(Machine machine, ClusterSnapshot snapshot) {
      machine.getSpec().providerID = "aws:///i-1";
      DiscardBootstrap command =
          DiscardBootstrap.newBuilder()
              .setId("1")
              .setAct(new Act("Test", "test", ""))
              .setNamespace("default")
              .setCluster("c1")
              .setName("m")
              .build();
      return ResourcePlan.of(machine)
          .effect(new Effect.Remember(machine, new Memory(2)))
          .effect(new Effect.Send(Topics.BOOTSTRAP_COMMANDS.name(), command))
          .build();
    }
  }

  @Test
  void anOlderPlannerKeepsUnknownFieldsOfAnObjectAndOfItsMemory() {
    Transition.ResourceWrite write = plan(1).resources().getFirst();

    assertThat(write.object().at("/spec/providerID").asText()).isEqualTo("aws:///i-1");
    assertThat(write.object().at("/spec/colour").asText()).isEqualTo("blue");
    assertThat(write.object().at("/status/mood").asText()).isEqualTo("calm");
    assertThat(write.memory()).hasToString("{\"tries\":2,\"since\":5}");
  }

  @Test
  void aPlanWaitsAsAWholeForTheLevelOfItsCommandOrField() {
    for (Feature feature :
        List.of(
            Feature.command(6, "DiscardBootstrap"),
            Feature.field(6, "Machine", "spec.providerID"))) {
      Transition waiting = plan(5, feature);

      assertThat(waiting.commands()).isEmpty();
      ObjectNode machine = waiting.resources().getFirst().object();
      assertThat(machine.path("spec").has("providerID")).isFalse();
      assertThat(machine.at("/status/conditions/0/message").asText())
          .contains(feature + " needs feature level 6", "clusterctl upgrade level 6");
      assertThat(plan(6, feature).commands()).hasSize(1);
    }
  }

  private static Transition plan(int level, Feature... features) {
    ObjectNode machine = Mapper.json().createObjectNode();
    machine.put("apiVersion", "cluster.x-k8s.io/v1beta2").put("kind", "Machine");
    machine.putObject("metadata").put("namespace", "default").put("name", "m");
    machine.putObject("spec").put("clusterName", "c1").put("colour", "blue");
    machine.putObject("status").put("mood", "calm");
    ClusterState state = new ClusterState(new ClusterKey("default", "c1"));
    state.put(
        new StoredResource(
            Kinds.of(Machine.class),
            "uid",
            "default",
            "m",
            "c1",
            1,
            SystemMetadata.born(machine, "uid", Instant.EPOCH)),
        Mapper.json().createObjectNode().put("tries", 1).put("since", 5));
    WorkingSnapshot snapshot =
        new WorkingSnapshot(
            state,
            new ClusterState(ClusterKey.shared("default")),
            new ClusterState(ClusterKey.shared("")),
            new SharedReaders(),
            Instant.EPOCH,
            UUID::randomUUID);
    Machines machines = new Machines();
    PlanningRound round =
        new PlanningRound(
            new TestService(Owner.MACHINE, List.of(machines), List.of()),
            Map.of(Machine.class, machines),
            snapshot.atLevel(level),
            new Features(List.of(features)));
    round.run(List.of(), Set.of(), true);
    return round.transition(List.of());
  }
}
