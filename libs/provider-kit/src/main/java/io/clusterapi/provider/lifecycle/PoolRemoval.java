package io.clusterapi.provider.lifecycle;

import io.clusterapi.loop.plan.DeletionProtection;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.model.usage.UsageMarks;
import io.clusterapi.planning.Note;
import io.clusterapi.provider.lifecycle.InfraPoolController.Obstacle;
import io.clusterapi.provider.part.PartPlan;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.Optional;

/** Deletes the group of a pool, or holds the deletion while something needs the pool. */
record PoolRemoval<P extends HasMetadata, C extends HasMetadata>(InfraPoolController<P, C> pools) {
  /** While the deletion waits, the group is maintained, and the deletion can be canceled. */
  boolean hold(PlanningScope<P, Parts> scope) {
    P object = scope.object();
    Optional<String> user =
        InfraPoolController.request(object, scope.snapshot())
            .filter(
                request -> !request.getDiscarded() && Marks.hasFinalizer(object, pools.finalizer()))
            .filter(_ ->
                pools.isIndispensable(object, scope.memory(), scope.snapshot())
                    || DeletionProtection.findHold(object, scope.snapshot()).isPresent())
            .map(request -> InfraPoolController.OWNER + " " + request.getMeta().getName());
    UsageMarks.setWaiting(object.getMetadata(), user);
    return user.isPresent();
  }

  void remove(PlanningScope<P, Parts> scope) {
    P object = scope.object();
    if (!Marks.hasFinalizer(object, pools.finalizer())) {
      return;
    }
    Optional<Parts> removable = pools.findRemovable(object, scope.memory(), scope.snapshot());
    if (removable.isEmpty()) {
      String why =
          "The pool cannot be deleted until the cloud has created the cluster, because the request"
              + " to create the cluster may include this pool";
      show(scope, Optional.of(new Obstacle("Deleting", why, false)));
      scope.wakeAfter(Duration.ofSeconds(10));
      return;
    }
    scope.remember(removable.get());
    Optional<C> cluster = pools.infrastructure(scope.snapshot());
    if (cluster.isEmpty() && !scope.memory().empty()) {
      show(
          scope,
          Optional.of(
              new Obstacle(
                  InfraMachineController.WAITING_FOR_CLUSTER_INFRASTRUCTURE,
                  "This pool cannot be deleted, because the infrastructure cluster object that specifies"
                      + " its cloud account and region does not exist. Create that object again",
                  true)));
      return;
    }
    if (cluster.isPresent() && scope.memory().removable()) {
      Optional<String> denial = pools.denial(cluster.get(), scope.memory(), scope.snapshot());
      if (denial.isPresent()) {
        show(
            scope,
            Optional.of(new Obstacle(InfraMachineController.NOT_PERMITTED, denial.get(), true)));
        return;
      }
      PartPlan plan = pools.graph(scope, cluster.get()).remove();
      pools.carryOut(plan, scope);
      if (!plan.parts().empty()) {
        show(
            scope,
            Optional.of(new Obstacle("Deleting", plan.blockers(), !plan.blockers().isEmpty())));
        return;
      }
    }
    scope.remember(Parts.NONE);
    Marks.removeFinalizer(object, pools.finalizer());
    scope.because(
        Note.of(
            LifecycleReason.FinalizerRemoved, "This object has no resources left in the cloud"));
  }

  private void show(PlanningScope<P, Parts> scope, Optional<Obstacle> obstacle) {
    new PoolPublishing<>(pools).show(scope, obstacle);
  }
}
