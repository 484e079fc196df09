package io.clusterapi.machine.planning.pool;

import io.clusterapi.events.BootstrapObserved;
import io.clusterapi.events.Meta;
import io.clusterapi.events.PoolInstancesObserved;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.DeletionProtection;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.machine.planning.machine.Machines;
import io.clusterapi.machine.planning.state.ClusterSummary;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.machine.planning.state.Objects;
import io.clusterapi.model.Groups;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.core.ContractVersionedObjectReference;
import io.clusterapi.model.core.MachinePool;
import io.clusterapi.model.core.MachineSpec;
import io.clusterapi.rollout.PoolTerms;
import java.util.List;
import java.util.Optional;

/** One reconciliation of a MachinePool, with the facts that other services publish about it. */
public final class PoolScope extends PlanningScope<MachinePool, PoolMemory> {
  private final Optional<PoolInstancesObserved> report;
  private final Optional<BootstrapObserved> bootstrap;

  private final Optional<PoolTerms> terms;
  private Machines counted = Machines.of(List.of());

  PoolScope(MachinePool pool, ClusterSnapshot snapshot) {
    super(pool, snapshot, PoolMemory.class, PoolMemory.NOTHING);
    ContractVersionedObjectReference infrastructure = template().infrastructureRef;
    report =
        snapshot
            .view(PoolInstancesObserved.class, infrastructure.kind, infrastructure.name)
            .filter(found -> isOwnerOf(found.getMeta()));
    terms = report.flatMap(found -> PoolTerms.of(found.getMeta().getAnnotations()));
    bootstrap = BootstrapSource.of(template().bootstrap).flatMap(this::bootstrap);
  }

  // Two pools may name one object by mistake. The second must leave it alone.
  private boolean isOwnerOf(Meta object) {
    return object.getOwners().stream().anyMatch(owner -> owner.getUid().equals(uid()));
  }

  String name() {
    return object().getMetadata().getName();
  }

  MachineSpec template() {
    return object().getSpec().template.spec;
  }

  /** The provider's report; empty until the infrastructure pool belongs to this pool. */
  Optional<PoolInstancesObserved> report() {
    return report;
  }

  /** The provider's report, if it lists the instances of a group. */
  Optional<PoolInstancesObserved> group() {
    return report.filter(found -> found.getCapacity() != null);
  }

  /** The state of the bootstrap configuration; empty until it belongs to this pool. */
  Optional<BootstrapObserved> bootstrap() {
    return bootstrap;
  }

  Optional<BootstrapObserved> bootstrap(BootstrapSource config) {
    return snapshot()
        .view(BootstrapObserved.class, config.kind(), config.name())
        .filter(found -> isOwnerOf(found.getMeta()));
  }

  Optional<BootstrapSource> declaredSource() {
    return terms.isPresent()
        ? Optional.of(BootstrapSource.CLOUD)
        : BootstrapSource.of(template().bootstrap);
  }

  /** Present if a managed service runs the pool. */
  Optional<PoolTerms> terms() {
    return terms;
  }

  /** Whether the deletion has begun to drain the Nodes. */
  boolean isDraining() {
    return Conditions.reason(object().getStatus().conditions, "Deleting")
        .equals(MachineReason.Deleting.name());
  }

  /** Why the deletion of the pool does not begin. A deleted Cluster needs no pool. */
  Optional<String> findKeep() {
    return terms
        .map(PoolTerms::keptBecause)
        .filter(_ -> !isDraining())
        .filter(
            _ -> ClusterSummary.of(snapshot()).filter(cluster -> !cluster.deleting()).isPresent())
        .or(() -> DeletionProtection.findHold(object(), snapshot()));
  }

  /**
   * Whether the deletion ends each drained instance. A managed service ends the pool as a whole.
   */
  boolean shrinksToZero() {
    return Objects.isDeleting(object()) && terms.isEmpty();
  }

  /** Whether an autoscaler sets the size in the cloud. */
  boolean isAutoscaled() {
    return !shrinksToZero()
        && Objects.annotation(object(), Groups.REPLICAS_MANAGED_BY_ANNOTATION)
            .filter(manager -> !manager.equals("false"))
            .isPresent();
  }

  /** The declared replicas, within the limits of the infrastructure pool. */
  int wanted() {
    int declared = replicas(object());
    // The cloud holds an autoscaler to these limits.
    return isAutoscaled() && group().isPresent()
        ? declared
        : report
            .map(limits -> Math.max(limits.getMinSize(), Math.min(limits.getMaxSize(), declared)))
            .orElse(declared);
  }

  public static int replicas(MachinePool pool) {
    return pool.getSpec().replicas == null ? 1 : pool.getSpec().replicas;
  }

  /** The Machines that the pool has claimed in this plan. */
  Machines counted() {
    return counted;
  }

  void count(Machines claimed) {
    counted = claimed;
  }
}
