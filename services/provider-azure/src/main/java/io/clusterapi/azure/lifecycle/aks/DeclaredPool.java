package io.clusterapi.azure.lifecycle.aks;

import io.clusterapi.azure.planning.aks.AgentPool;
import io.clusterapi.azure.planning.aks.AgentPoolPart;
import io.clusterapi.azure.planning.aks.AgentPoolState;
import io.clusterapi.azure.planning.aks.AksCluster;
import io.clusterapi.events.MachinePoolDesired;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.model.infrastructure.azure.embedded.EmbeddedResource;
import io.clusterapi.provider.lifecycle.Marks;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** An infrastructure pool with the facts that the snapshot has about it. */
record DeclaredPool(HasMetadata object, EmbeddedResource resource, ClusterSnapshot snapshot) {
  private static final String OWNER = "MachinePool";

  static <P extends HasMetadata> Optional<DeclaredPool> of(
      P pool, PoolAdapter<P> adapter, ClusterSnapshot snapshot) {
    return adapter
        .resource(pool, snapshot)
        .map(resource -> new DeclaredPool(pool, resource, snapshot));
  }

  /** The pools of which the provider has taken charge, by their names in Azure. */
  static <P extends HasMetadata> List<DeclaredPool> all(
      PoolAdapter<P> adapter, ClusterSnapshot snapshot) {
    return snapshot.all(adapter.type()).stream()
        .filter(pool ->
            Marks.hasFinalizer(pool, adapter.finalizer())
                && snapshot.memory(pool, Parts.class).isPresent())
        .flatMap(pool -> of(pool, adapter, snapshot).stream())
        .sorted(
            Comparator.comparing(DeclaredPool::name)
                .thenComparing(pool -> pool.object.getMetadata().getName()))
        .toList();
  }

  String name() {
    return resource.azureName();
  }

  Parts parts() {
    return snapshot.memory(object, Parts.class).orElse(Parts.NONE);
  }

  Optional<MachinePoolDesired> owner() {
    return Marks.owner(object, OWNER)
        .flatMap(owner -> snapshot.view(MachinePoolDesired.class, OWNER, owner.getName()));
  }

  Optional<PoolInstancesDesired> request() {
    return Marks.owner(object, OWNER)
        .flatMap(owner -> snapshot.view(PoolInstancesDesired.class, OWNER, owner.getName()));
  }

  boolean isLeaving() {
    return Marks.deleting(object)
        || owner().map(owner -> owner.getMeta().getDeletedAt()).isPresent();
  }

  AgentPoolPart part(AksCluster cluster, PoolInstancesDesired request) {
    return new AgentPoolPart(
        resource, cluster, request, parts().asMarked(object).getMetadata().getUid());
  }

  /** For a deleted pool. The declarations decide until the pool has been observed. */
  boolean isLastSystemPool(Parts known, PoolAdapter<?> adapter) {
    if (AgentPoolState.of(known).isPresent()) {
      return findNeed(known, adapter).isPresent();
    }
    return AgentPool.isSystem(resource.spec())
        && all(adapter, snapshot).stream()
            .noneMatch(other -> !other.isLeaving() && AgentPool.isSystem(other.resource.spec()));
  }

  /** Why the deleted pool must stay. Two System pools that are deleted together both stay. */
  Optional<String> findNeed(Parts known, PoolAdapter<?> adapter) {
    return AgentPoolState.of(known)
        .map(AgentPoolState::systemPools)
        .filter(names -> !names.isEmpty() && isLeaving())
        .filter(names ->
            all(adapter, snapshot).stream()
                .filter(DeclaredPool::isLeaving)
                .map(DeclaredPool::name)
                .toList()
                .containsAll(names))
        .map(_ -> AgentPool.describeLastSystemPool(name()));
  }
}
