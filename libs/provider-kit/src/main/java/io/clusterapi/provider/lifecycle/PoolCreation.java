package io.clusterapi.provider.lifecycle;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.model.NotCreated;
import io.clusterapi.provider.lifecycle.InfraPoolController.Obstacle;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.Optional;

/** The state of a pool whose group does not exist yet. */
record PoolCreation<P extends HasMetadata, C extends HasMetadata>(InfraPoolController<P, C> pools) {
  /** A new pool waits while another has its name in the cloud. */
  Optional<String> findNamesake(P object, ClusterSnapshot snapshot) {
    Optional<String> name =
        Marks.hasFinalizer(object, pools.finalizer())
            ? Optional.empty()
            : pools.nameInCloud(object, snapshot);
    return name.stream()
        .flatMap(_ -> snapshot.all(pools.type()).stream())
        .filter(other ->
            Marks.hasFinalizer(other, pools.finalizer())
                && pools.nameInCloud(other, snapshot).equals(name))
        .flatMap(other -> Marks.owner(other, InfraPoolController.OWNER).stream())
        .findFirst()
        .map(owner ->
            ("The cloud's pool named %s already belongs to MachinePool %s."
                    + " Choose another %s, or delete that MachinePool and its nodes so that this pool can be created")
                .formatted(name.get(), owner.getName(), pools.nameField()));
  }

  Optional<NotCreated> findNotCreated(PlanningScope<P, Parts> scope, Optional<Obstacle> obstacle) {
    Optional<C> cluster = pools.infrastructure(scope.snapshot());
    boolean blocked =
        cluster.filter(FailedCreation::isMarked).isPresent()
            || obstacle
                .filter(one -> one.reason().equals(InfraMachineController.NOT_PERMITTED))
                .isPresent();
    Optional<NotCreated> own =
        FailedCreation.find(scope.object(), scope.memory(), pools::isMain, blocked);
    if (own.isEmpty()
        || !scope.memory().empty()
        || !Marks.hasFinalizer(scope.object(), pools.finalizer())) {
      return own;
    }
    Optional<PartState> creator =
        cluster
            .flatMap(found -> scope.snapshot().memory(found, Parts.class))
            .flatMap(pools::findCreator)
            .filter(PartState::mayBeCreated);
    if (creator.isEmpty()) {
      return own;
    }
    if (creator.get().id() != null) {
      return Optional.empty();
    }
    // The first corrected pool of a file restarts the creation, and the others must still pass.
    // The outcome of that call need not change any object.
    scope.wakeAfter(Duration.ofSeconds(2));
    return Optional.of(NotCreated.Main);
  }
}
