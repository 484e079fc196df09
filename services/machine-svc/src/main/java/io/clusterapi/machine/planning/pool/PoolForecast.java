package io.clusterapi.machine.planning.pool;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.MachineForecast;
import io.clusterapi.machine.planning.machine.PoolHost;
import io.clusterapi.machine.planning.set.DeletionOrder;
import io.clusterapi.machine.planning.set.SetForecast;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.machine.planning.state.RolloutReasons;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachinePool;
import io.clusterapi.planning.MachineChange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The Machines that a MachinePool would create, replace or delete. */
public final class PoolForecast implements MachineForecast<MachinePool> {

  @Override
  public Class<MachinePool> type() {
    return MachinePool.class;
  }

  @Override
  public List<MachineChange> forecast(MachinePool pool, ClusterSnapshot snapshot) {
    if (Objects.isDeleting(pool)) {
      return List.of();
    }
    List<Machine> machines =
        DeletionOrder.sorted(
            snapshot.all(Machine.class).stream()
                .filter(machine ->
                    Objects.isControlledBy(machine, pool) && !Objects.isDeleting(machine))
                .toList(),
            "Oldest",
            snapshot.now());
    int wanted = new PoolScope(pool, snapshot).wanted();
    List<MachineChange> changes =
        new ArrayList<>(
            SetForecast.scale(
                machines,
                wanted,
                "Oldest",
                MachineChange.describeScaling(machines.size(), wanted),
                snapshot.now()));
    String version = pool.getSpec().template.spec.version;
    for (Machine machine :
        machines.subList(Math.max(0, machines.size() - wanted), machines.size())) {
      String own = machine.getSpec().version;
      if (version != null && PoolHost.lacksVersion(machine, version, snapshot)) {
        changes.add(
            MachineChange.replacement(
                machine.getMetadata().getName(), RolloutReasons.version(own, version)));
      }
    }
    return Collections.unmodifiableList(changes);
  }
}
