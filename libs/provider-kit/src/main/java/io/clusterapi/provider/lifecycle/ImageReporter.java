package io.clusterapi.provider.lifecycle;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.PoolInstancesDesired;
import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.planning.Note;
import io.clusterapi.provider.image.ImageListing;
import io.clusterapi.provider.image.ImageReports;
import io.clusterapi.provider.image.ImageUse;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.rollout.ImageReport;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Keeps the {@link ImageReport} of a cluster (ADR 0104). */
public final class ImageReporter<C extends HasMetadata> implements ClusterPlanner {
  private final InfraMachineController<?, ?, C> machines;
  private final List<InfraPoolController<?, ?>> pools;

  public ImageReporter(
      InfraMachineController<?, ?, C> machines, List<InfraPoolController<?, ?>> pools) {
    this.machines = machines;
    this.pools = pools;
  }

  static Map<String, String> annotationsOfCluster(ClusterSnapshot snapshot) {
    return snapshot
        .view(ClusterDesired.class)
        .map(cluster -> cluster.getMeta().getAnnotations())
        .orElse(Map.of());
  }

  @Override
  public boolean isAffectedBy(Object change) {
    return change instanceof ImageListing
        || change instanceof HasMetadata
        || change instanceof ClusterDesired
        || change instanceof PoolInstancesDesired;
  }

  @Override
  public List<Effect> plan(ClusterSnapshot snapshot) {
    Optional<C> cluster = machines.infrastructure(snapshot);
    if (cluster.isEmpty()
        || Marks.deleting(cluster.get())
        || Marks.paused(cluster.get(), snapshot.view(ClusterDesired.class))) {
      return List.of();
    }
    List<ImageUse> uses = new ArrayList<>(machines.images().findAll(cluster.get(), snapshot));
    pools.forEach(controller -> uses.addAll(PoolImageUse.findAll(controller, snapshot)));
    // In another account, "not found" does not mean "deleted".
    snapshot
        .memory(cluster.get(), Parts.class)
        .map(parts -> parts.accountRecord().mismatch())
        .ifPresent(why -> uses.replaceAll(use -> use.unreadable(why)));
    HasMetadata stored = machines.asStored(cluster.get(), snapshot);
    ImageReport before =
        ImageReport.of(stored.getMetadata().getAnnotations()).orElse(new ImageReport(List.of()));
    ImageReport report = ImageReports.of(uses, before);
    if (report.equals(before)) {
      return List.of();
    }
    HasMetadata next = Mapper.fromTree(Mapper.toTree(stored), stored.getClass());
    RolloutAnnotations.write(
        next, RolloutAnnotations.IMAGES, report.lookups().isEmpty() ? null : report);
    String message =
        report.lookups().stream()
            .map(ImageReport.Lookup::message)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse("The list of machine images that are in use or available has changed");
    return List.of(new Effect.Update(next, Note.of(LifecycleReason.ImagesListed, "%s", message)));
  }
}
