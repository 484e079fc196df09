package io.clusterapi.provider.lifecycle;

import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.provider.image.ImageChoice;
import io.clusterapi.provider.image.ImageUse;
import io.clusterapi.provider.image.PoolImages;
import io.clusterapi.provider.lifecycle.InfraPoolController.Obstacle;
import io.clusterapi.provider.lifecycle.InfraPoolController.PoolContext;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.rollout.BootedImage;
import io.clusterapi.rollout.ImagePin;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** How one pool uses images, and what its cloud shows of them. */
record PoolImageUse(ImageUse use, PoolImages shown) {

  /** Empty if the pool has no launch yet, or if the provider cannot look its image up. */
  static <P extends HasMetadata, C extends HasMetadata> Optional<PoolImageUse> find(
      InfraPoolController<P, C> controller, P pool, Parts parts, ClusterSnapshot snapshot) {
    Optional<C> cluster = controller.infrastructure(snapshot);
    if (cluster.isEmpty() || !Marks.hasFinalizer(pool, controller.finalizer())) {
      return Optional.empty();
    }
    return InfraPoolController.request(pool, snapshot)
        .filter(request -> request.getLaunch() != null)
        .flatMap(request -> {
          PoolContext<C> context = controller.context(cluster.get(), request, snapshot);
          Optional<ImagePin> pin =
              ImagePin.inForce(
                  ImageReporter.annotationsOfCluster(snapshot), request.getMeta().getAnnotations());
          String user = pool.getKind() + " " + pool.getMetadata().getName();
          return controller
              .imageQuery(
                  HeldSettings.apply(pool, controller.type(), parts),
                  context,
                  controller.account(cluster.get(), snapshot))
              .map(query -> {
                PoolImages shown = controller.images(parts);
                return new PoolImageUse(
                    ImageUse.of(pool, query, pin, shown.launch(), user, snapshot), shown);
              });
        });
  }

  static <P extends HasMetadata, C extends HasMetadata> List<ImageUse> findAll(
      InfraPoolController<P, C> controller, ClusterSnapshot snapshot) {
    return snapshot.all(controller.type()).stream()
        .flatMap(pool -> {
          Parts parts = snapshot.memory(pool, Parts.class).orElse(Parts.NONE);
          Optional<String> denial =
              controller
                  .infrastructure(snapshot)
                  .flatMap(cluster -> controller.denial(cluster, parts, snapshot));
          boolean planned = !Marks.deleting(pool) && !Marks.paused(pool, Optional.empty());
          return find(controller, pool, parts, snapshot)
              .map(found ->
                  denial
                      .map(found.use::unreadable)
                      .orElseGet(planned ? found::toReport : found::use))
              .filter(use -> planned || use.isAnswered())
              .stream();
        })
        .toList();
  }

  private ImageUse toReport() {
    return use.booted().keySet().containsAll(shown.booted().orElse(Set.of()))
        ? use
        : use.unidentified();
  }

  Effect follow(HasMetadata pool) {
    return use.follow(pool, shown.booted(), shown.launch().isEmpty());
  }

  /** A read that is still to come, as after a restart, is no obstacle. */
  Optional<Obstacle> findObstacle() {
    return Optional.of(use.choose())
        .filter(choice -> choice.waits() && use.isAnswered())
        .map(choice -> new Obstacle(ImageChoice.WAITING, choice.obstacle(), false));
  }

  /** Empty unless the pool is pinned. */
  Optional<BootedImage.Pool> findFollowed() {
    Optional<String> wanted = use.choose().findId();
    boolean follows = wanted.isPresent() && wanted.equals(shown.launch());
    return use.pin()
        .filter(_ -> use.query().pinnable())
        .map(pin -> new BootedImage.Pool(follows ? pin.since() : Instant.EPOCH));
  }
}
