package io.clusterapi.provider.lifecycle;

import io.clusterapi.events.MachinePoolDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.events.PoolInstancesObserved;
import io.clusterapi.events.Reference;
import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.usage.UsageMarks;
import io.clusterapi.planning.Note;
import io.clusterapi.schemas.Topics;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Gives an infrastructure pool to the MachinePool that refers to it, and retracts the report of a
 * pool that is gone.
 */
public final class PoolAdoption<P extends HasMetadata> implements ClusterPlanner {
  private final Class<P> type;

  public PoolAdoption(Class<P> type) {
    this.type = type;
  }

  @Override
  public boolean isAffectedBy(Object change) {
    return type.isInstance(change)
        || change instanceof PoolInstancesDesired
        || (change instanceof MachinePoolDesired pool && pool.getMeta().getDeletedAt() != null);
  }

  @Override
  public List<Effect> plan(ClusterSnapshot snapshot) {
    String kind = Kinds.of(type).kind();
    List<Effect> effects = new ArrayList<>();
    Set<String> named = new HashSet<>();
    for (PoolInstancesDesired request : snapshot.views(PoolInstancesDesired.class)) {
      Reference reference = request.getInfrastructureRef();
      if (reference.getKind().equals(kind)
          && !isStuck(request.getMeta().getName(), snapshot)
          && named.add(reference.getName())) {
        snapshot
            .sharedNamed(type, reference.getName())
            .filter(pool -> isAdoptable(pool, request.getMeta(), snapshot))
            .ifPresent(pool -> effects.add(adopt(pool, request.getMeta())));
      }
    }
    for (PoolInstancesObserved report : snapshot.views(PoolInstancesObserved.class)) {
      Meta pool = report.getMeta();
      if (pool.getKind().equals(kind) && snapshot.named(type, pool.getName()).isEmpty()) {
        effects.add(
            new Effect.Retract(
                Topics.POOLINSTANCES_OBSERVED.name(),
                PoolInstancesObserved.class,
                kind,
                pool.getName()));
      }
    }
    return effects;
  }

  /** Whether a MachinePool's deletion waits because the cloud cannot delete its group. */
  private static boolean isStuck(String machinePool, ClusterSnapshot snapshot) {
    return snapshot
        .view(MachinePoolDesired.class, InfraPoolController.OWNER, machinePool)
        .filter(pool -> pool.getMeta().getAnnotations().containsKey(UsageMarks.USED_BY))
        .isPresent();
  }

  /**
   * A restored MachinePool has a new UID, and takes over from the owner of its name. A renamed one
   * takes over from an owner that {@link #isStuck}.
   */
  private boolean isAdoptable(P pool, Meta owner, ClusterSnapshot snapshot) {
    boolean adopted =
        Marks.ownedBy(pool, owner.getUid())
            && snapshot.named(type, pool.getMetadata().getName()).isPresent();
    return !adopted
        && !Marks.deleting(pool)
        && Marks.owner(pool, InfraPoolController.OWNER)
            .map(other ->
                other.getName().equals(owner.getName()) || isStuck(other.getName(), snapshot))
            .orElse(true);
  }

  private Effect adopt(P pool, Meta owner) {
    P next = Mapper.copy(pool, type);
    Marks.label(next, Marks.CLUSTER_NAME, owner.getCluster());
    next.getMetadata()
        .setOwnerReferences(
            List.of(
                new OwnerReferenceBuilder()
                    .withApiVersion(owner.getApiVersion())
                    .withKind(owner.getKind())
                    .withName(owner.getName())
                    .withUid(owner.getUid())
                    .withController(true)
                    .withBlockOwnerDeletion(true)
                    .build()));
    return new Effect.Update(
        next,
        Note.of(
            LifecycleReason.AdoptedByPool,
            "MachinePool %s refers to this object as its infrastructure",
            owner.getName()));
  }
}
