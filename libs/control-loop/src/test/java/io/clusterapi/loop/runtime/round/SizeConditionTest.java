package io.clusterapi.loop.runtime.round;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.MachineObserved;
import io.clusterapi.events.NodeObserved;
import io.clusterapi.loop.messaging.Metas;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.Published;
import io.clusterapi.loop.plan.ResourcePlan;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.runtime.TestCluster;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.MachinePool;
import io.clusterapi.model.core.MachinePoolSpec;
import io.clusterapi.model.core.MachinePoolStatus;
import io.clusterapi.schemas.Topic;
import io.clusterapi.schemas.Topics;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An object that its own planner makes too large. Its records omit {@code spec.providerIDList}. */
class SizeConditionTest {
  private String phase = "Running";
  private String reported = "";
  private final TestCluster cluster = new TestCluster(new Service(), "default", "c1");

  @BeforeEach
  void putPool() {
    MachinePool pool = new MachinePool();
    pool.setMetadata(new ObjectMetaBuilder().withName("m").build());
    pool.setSpec(new MachinePoolSpec());
    pool.getSpec().clusterName = "c1";
    cluster.put(pool);
  }

  @Test
  void growthByStatusGivesAConditionOnceUntilItEnds() {
    cluster.reconcile();
    assertThat(published()).isEmpty();

    phase = "x".repeat(1_100_000);
    assertThat(cluster.reconcile().reasons()).contains("RecordTooLarge");
    assertThat(published().orElseThrow().getStatus()).isEqualTo("False");
    assertThat(published().orElseThrow().getMessage())
        .contains("capi.machine.observed.v1 has 1100", "shorten status.phase");
    cluster.advance(Duration.ofMinutes(1));
    assertThat(cluster.reconcile().isIdle()).isTrue();

    phase = "Running";
    cluster.reconcile();
    assertThat(published().isPresent()).isFalse();
  }

  @Test
  void aLargeFieldThatNoRecordHasIsNeitherAProblemNorTheCause() {
    MachinePool pool = cluster.get(MachinePool.class, "m");
    pool.getSpec().providerIDList = List.of("v".repeat(1_500_000));
    cluster.put(pool);
    cluster.reconcile();
    assertThat(published().isPresent()).isFalse();

    phase = "x".repeat(1_100_000);
    cluster.reconcile();
    assertThat(published().orElseThrow().getMessage()).contains("shorten status.phase");
  }

  @Test
  void aStateThatThePlannerPublishesCountsToo() {
    reported = "x".repeat(1_100_000);
    cluster.reconcile();
    assertThat(published().orElseThrow().getMessage()).contains("capi.node.observed.v1");
  }

  @Test
  void aUsersConditionOfTheSameTypeStays() {
    ObjectNode object = Mapper.json().createObjectNode();
    object
        .withArray("/status/conditions")
        .addObject()
        .put("type", "Published")
        .put("reason", "InDns");
    assertThat(SizeCondition.without(object)).isSameAs(object);
  }

  private Optional<Condition> published() {
    return Conditions.get(cluster.get(MachinePool.class, "m").getStatus().conditions, "Published");
  }

  private final class Planner implements Controller<MachinePool> {
    @Override
    public Class<MachinePool> type() {
      return MachinePool.class;
    }

    @Override
    public boolean isAffectedBy(MachinePool object, Object change) {
      return false;
    }

    @Override
    public ResourcePlan<MachinePool> plan(MachinePool pool, ClusterSnapshot snapshot) {
      if (pool.getStatus() == null) {
        pool.setStatus(new MachinePoolStatus());
      }
      pool.getStatus().phase = phase;
      Effect report =
          new Effect.Publish(
              Topics.NODE_OBSERVED.name(),
              NodeObserved.newBuilder()
                  .setMeta(Metas.identity(pool, "c1"))
                  .setProviderId(reported)
                  .build());
      return new ResourcePlan<>(pool, List.of(), List.of(report), Optional.empty());
    }
  }

  private final class Service implements ServiceDefinition {
    @Override
    public String name() {
      return "test-svc";
    }

    @Override
    public Owner owner() {
      return Owner.MACHINE;
    }

    @Override
    public List<Controller<?>> controllers() {
      return List.of(new Planner());
    }

    @Override
    public Set<Topic> subscriptions() {
      return Set.of();
    }

    @Override
    public List<Published<?>> published() {
      return List.of(
          new Published<>(
              MachinePool.class,
              Topics.MACHINE_DESIRED,
              (_, meta, _) -> MachineDesired.newBuilder().setMeta(meta).build(),
              Topics.MACHINE_OBSERVED,
              (pool, meta, _) ->
                  MachineObserved.newBuilder()
                      .setMeta(meta)
                      .setPhase(pool.getStatus().phase)
                      .build()));
    }
  }
}
