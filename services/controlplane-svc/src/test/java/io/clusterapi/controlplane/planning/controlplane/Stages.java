package io.clusterapi.controlplane.planning.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.planning.FakeCluster;
import io.clusterapi.controlplane.planning.bootstrap.TokenUpkeep;
import io.clusterapi.controlplane.planning.machines.EtcdMembers;
import io.clusterapi.events.CreateMachine;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.planning.FixedPoint;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;

/** Brings a {@link FakeCluster} to a stage of its life, and reads its plans. */
final class Stages {
  private Stages() {}

  static FakeCluster joining() {
    FakeCluster cluster = grown(1);
    cluster.change(spec -> spec.replicas = 3);
    cluster.table.settle();
    for (OperationState operation : List.copyOf(cluster.table.operations().values())) {
      if (operation.type().equals(EtcdMembers.OBSERVE)) {
        run(cluster, EtcdMembers.OBSERVE);
      }
    }
    cluster.table.settle();
    run(cluster, TokenUpkeep.CREATE);
    cluster.table.settle();
    assertThat(types(cluster)).doesNotContain(TokenUpkeep.CREATE);
    return cluster;
  }

  static FakeCluster grown(int replicas) {
    FakeCluster cluster = new FakeCluster(replicas);
    new FixedPoint(
            cluster.actors().entrySet().stream()
                .map(actor -> new FixedPoint.Actor(actor.getKey(), actor.getValue()))
                .toList(),
            () -> {},
            5_000)
        .run(1);
    return cluster;
  }

  /** Ends the operation of this type that is in flight. */
  static void run(FakeCluster cluster, String type) {
    OperationState operation =
        cluster.table.operations().values().stream()
            .filter(found -> found.type().equals(type))
            .findFirst()
            .orElseThrow();
    cluster.run(operation.intent());
  }

  /** Machines asked for so far. */
  static long asked(FakeCluster cluster) {
    return cluster.table.commands.stream().filter(CreateMachine.class::isInstance).count();
  }

  static List<String> types(FakeCluster cluster) {
    return cluster.table.operations().values().stream().map(OperationState::type).toList();
  }

  static Condition condition(FakeCluster cluster, String type) {
    return Conditions.get(cluster.controlPlane().getStatus().conditions, type).orElseThrow();
  }
}
