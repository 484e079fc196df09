package io.clusterapi.machine.planning.pool;

import io.clusterapi.events.Meta;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.events.PoolLaunch;
import io.clusterapi.loop.messaging.Metas;
import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.machine.planning.state.Acts;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachinePool;
import io.clusterapi.model.core.MachinePoolSpec;
import io.clusterapi.schemas.Topics;
import java.util.List;

/**
 * Publishes the instances that each MachinePool requests, and retracts the request of a pool that
 * is gone.
 */
public final class PoolRequests implements ClusterPlanner {
  @Override
  public boolean isAffectedBy(Object change) {
    return change instanceof MachinePool;
  }

  @Override
  public List<Effect> plan(ClusterSnapshot snapshot) {
    return snapshot.views(PoolInstancesDesired.class).stream()
        .map(PoolInstancesDesired::getMeta)
        .filter(pool -> snapshot.named(MachinePool.class, pool.getName()).isEmpty())
        .<Effect>map(pool ->
            new Effect.Retract(
                Topics.POOLINSTANCES_DESIRED.name(),
                PoolInstancesDesired.class,
                pool.getKind(),
                pool.getName()))
        .toList();
  }

  /**
   * @param discarded whether the infrastructure pool and the bootstrap configuration are to be
   *     deleted
   */
  static void publish(PoolScope scope, List<Machine> machines, boolean discarded) {
    MachinePoolSpec spec = scope.object().getSpec();
    PoolMemory memory = scope.memory();
    boolean releases = !Objects.isDeleting(scope.object()) || scope.shrinksToZero();
    int capacity = scope.shrinksToZero() ? 0 : memory.capacity();

    List<String> released =
        machines.stream()
            .filter(machine -> releases && PoolMachines.isReleased(machine))
            .map(machine -> machine.getSpec().providerID)
            .sorted()
            .toList();
    Meta meta = Metas.identity(scope.object(), spec.clusterName);
    meta.setAnnotations(new PoolHold(scope, machines).requestAnnotations());
    scope.effect(
        new Effect.Publish(
            Topics.POOLINSTANCES_DESIRED.name(),
            PoolInstancesDesired.newBuilder()
                .setMeta(meta)
                .setActs(
                    List.of(
                        discarded
                            ? Acts.of(MachineReason.Deleting, "the MachinePool is being deleted")
                            : Acts.of(
                                MachineReason.Requested,
                                "%d instances requested, %d released"
                                    .formatted(capacity, released.size()))))
                .setInfrastructureRef(Objects.reference(scope.template().infrastructureRef))
                .setBootstrapRef(Objects.reference(scope.template().bootstrap.configRef))
                .setVersion(memory.version() == null ? "" : memory.version())
                .setLaunch(memory.launch() == null ? null : launch(memory.launch()))
                .setCapacity(capacity)
                .setAutoscaled(scope.isAutoscaled())
                .setFailureDomains(spec.failureDomains == null ? List.of() : spec.failureDomains)
                .setReleased(released)
                .setDiscarded(discarded)
                .build()));
  }

  private static PoolLaunch launch(PoolMemory.Launch launch) {
    return PoolLaunch.newBuilder()
        .setVersion(launch.version())
        .setDataSecretName(launch.dataSecretName())
        .setBootstrapRevision(launch.bootstrapRevision())
        .build();
  }
}
