package io.clusterapi.loop.runtime;

import io.clusterapi.loop.plan.Controller;
import io.clusterapi.loop.plan.ServiceDefinition;
import io.clusterapi.loop.runtime.round.PlanningRound;
import io.clusterapi.loop.runtime.round.Unplanned;
import io.clusterapi.loop.runtime.snapshot.WorkingSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Plans a change in reconciliations of a bounded size, as the product does in a large cluster. */
public final class BoundedTurns {
  private BoundedTurns() {}

  /** How many objects one reconciliation changed, and its faults. */
  public record Turn(int objects, List<String> faults) {}

  public static List<Turn> run(
      ServiceDefinition definition, TestCluster cluster, int most, Object change) {
    Map<Class<?>, Controller<?>> controllers = new HashMap<>();
    definition.controllers().forEach(controller -> controllers.put(controller.type(), controller));
    List<Turn> turns = new ArrayList<>();
    Optional<Unplanned> left = Optional.empty();
    do {
      WorkingSnapshot working = cluster.working();
      PlanningRound round = new PlanningRound(definition, controllers, working).limitTo(most, left);
      round.run(
          left.isEmpty() ? List.of(change) : List.of(),
          new LinkedHashSet<>(left.map(Unplanned::uids).orElse(List.of())),
          false);
      commit(cluster, working);
      turns.add(
          new Turn(
              working.touched().size(), round.faults().stream().map(Object::toString).toList()));
      left = round.unplanned();
    } while (left.isPresent());
    return turns;
  }

  private static void commit(TestCluster cluster, WorkingSnapshot working) {
    working
        .touched()
        .forEach((uid, change) -> {
          var now = change.now();
          if (now == null) {
            cluster.tables.remove(uid);
          } else {
            cluster.tables.store(now.stored().kind(), now.stored().object(), now.memory());
          }
        });
    working.published().values().forEach(state -> state.ifPresent(cluster.tables.own::put));
    working.forgotten().forEach(cluster.tables.own::forget);
    working.begun().values().forEach(cluster.tables.own::put);
  }
}
