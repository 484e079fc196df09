package io.clusterapi.provider.lifecycle;

import io.clusterapi.events.MachinePoolDesired;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.events.PoolLaunch;
import io.clusterapi.loop.plan.PlanningScope;
import io.clusterapi.model.rollout.ReplacingFields;
import io.clusterapi.provider.lifecycle.InfraPoolController.Group;
import io.clusterapi.provider.lifecycle.InfraPoolController.Limits;
import io.clusterapi.provider.lifecycle.InfraPoolController.Obstacle;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.rollout.BootedImage;
import io.clusterapi.rollout.PoolSettings;
import io.clusterapi.rollout.PoolTerms;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.Optional;

/** Shows the state of a pool in its object, and publishes it for the MachinePool. */
record PoolPublishing<P extends HasMetadata, C extends HasMetadata>(
    InfraPoolController<P, C> pools) {
  void show(PlanningScope<P, Parts> scope, Optional<Obstacle> obstacle) {
    pools.report(scope.object(), scope.memory(), obstacle, scope.now());
    publish(scope, obstacle);
  }

  private void publish(PlanningScope<P, Parts> scope, Optional<Obstacle> obstacle) {
    P object = scope.object();
    Optional<OwnerReference> owner = Marks.owner(object, InfraPoolController.OWNER);
    if (owner.isEmpty()) {
      return;
    }
    PoolReport report = new PoolReport(object, owner.get(), scope.snapshot().cluster());
    InfraPoolController.request(object, scope.snapshot())
        .filter(request -> request.getMeta().getAnnotations().containsKey(PoolSettings.RELEASED))
        .ifPresent(request -> report.annotate(PoolSettings.ANNOTATION, settings(scope, request)));
    pools
        .terms(object, scope.memory(), scope.snapshot())
        .ifPresent(terms -> report.annotate(PoolTerms.ANNOTATION, terms));
    pools
        .findImage(scope)
        .flatMap(PoolImageUse::findFollowed)
        .ifPresent(pin -> report.annotate(BootedImage.POOL_ANNOTATION, pin));
    Limits limits =
        pools.limits(
            object,
            scope
                .snapshot()
                .view(MachinePoolDesired.class, InfraPoolController.OWNER, owner.get().getName())
                .map(MachinePoolDesired::getReplicas)
                .orElse(0));
    Optional<Group> group =
        pools.group(
            pools.permitted(scope),
            InfraPoolController.request(object, scope.snapshot()),
            scope.memory());
    scope.effect(report.publish(group, limits, obstacle));
  }

  private PoolSettings settings(PlanningScope<P, Parts> scope, PoolInstancesDesired request) {
    Parts parts = scope.memory();
    PoolLaunch launch = request.getLaunch();
    boolean atRest =
        launch != null
            && !pools.awaitsData(request, scope.snapshot())
            && pools.findImage(scope).filter(image -> image.use().choose().waits()).isEmpty()
            && parts.parts().values().stream()
                .allMatch(part ->
                    part.operation() == null
                        && part.failures() == 0
                        && (part.ready() || !part.exists()));
    boolean kept =
        !ReplacingFields.fingerprint(pools.permitted(scope))
            .equals(ReplacingFields.fingerprint(scope.object()));
    return new PoolSettings(
        ReplacingFields.fingerprint(parts.asMarked(scope.object())),
        atRest ? PoolSettings.launchOf(launch.getVersion(), launch.getBootstrapRevision()) : null,
        kept
            || (launch != null
                && pools
                    .infrastructure(scope.snapshot())
                    .filter(cluster ->
                        pools.holdsUpdate(
                            parts.asMarked(scope.object()),
                            pools.context(cluster, request, scope.snapshot()),
                            parts))
                    .isPresent()));
  }
}
