package io.clusterapi.provider.lifecycle;

import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.Index;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.clusterapi.provider.image.ImageUse;
import io.clusterapi.provider.lifecycle.InfraMachineController.HostContext;
import io.clusterapi.provider.part.PartState;
import io.clusterapi.provider.part.Parts;
import io.clusterapi.rollout.ImagePin;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds how the machines of one kind use images. */
final class MachineImages<M extends HasMetadata, C extends HasMetadata> {
  /** What machines have in common that use images alike. */
  private record Likeness(String user, String version, String booted, boolean planned) {}

  private final InfraMachineController<M, ?, C> controller;
  private final Index<M, Likeness> alike;

  MachineImages(InfraMachineController<M, ?, C> controller, Class<M> type) {
    this.controller = controller;
    this.alike =
        Index.of(
            type,
            machine ->
                new Likeness(
                    user(machine),
                    Marks.annotation(machine, Marks.VERSION).orElse(""),
                    Marks.annotation(machine, RolloutAnnotations.BOOTED_IMAGES).orElse(""),
                    !Marks.deleting(machine)
                        && Marks.annotation(machine, Marks.PAUSED).isEmpty()
                        && Marks.hasFinalizer(machine, controller.finalizer())));
  }

  private static String user(HasMetadata machine) {
    return Marks.annotation(machine, Marks.CLONED_FROM_NAME)
        .map(template -> machine.getKind() + "Template " + template)
        .orElseGet(() -> machine.getKind() + " " + machine.getMetadata().getName());
  }

  /** Empty if the provider cannot look the image up. */
  Optional<ImageUse> find(
      M machine, HostContext<C> context, Parts parts, ClusterSnapshot snapshot) {
    Map<String, String> copy =
        snapshot
            .view(MachineDesired.class, "Machine", context.request().machine())
            .filter(_ -> !isCreated(parts))
            .map(owner -> owner.getMeta().getAnnotations())
            .orElse(Map.of());
    Optional<ImagePin> pin = ImagePin.inForce(ImageReporter.annotationsOfCluster(snapshot), copy);
    return controller
        .imageQuery(machine, context, controller.account(machine, context.cluster(), snapshot))
        .map(query -> ImageUse.of(machine, query, pin, Optional.empty(), user(machine), snapshot));
  }

  boolean isCreated(Parts parts) {
    return controller.instance(parts).map(PartState::id).isPresent();
  }

  private boolean runs(Parts parts) {
    return controller.instance(parts).filter(PartState::ready).isPresent();
  }

  /** Whether a call may have created the instance, so that its outcome must be followed. */
  boolean isBegun(Parts parts) {
    return controller
        .instance(parts)
        .filter(part -> part.exists() || part.incarnation() > 0)
        .isPresent();
  }

  Effect follow(M machine, ImageUse use, Parts parts) {
    Optional<Set<String>> booted =
        controller
            .instance(parts)
            .filter(part -> part.id() != null)
            .map(part ->
                use.query().pinnable() ? part.attribute(ImageUse.ATTRIBUTE) : use.query().label())
            .filter(id -> !id.isEmpty())
            .map(Set::of);
    return use.follow(machine, booted, !isCreated(parts));
  }

  /** One use for all machines that are alike, so the cost does not grow with their number. */
  List<ImageUse> findAll(C cluster, ClusterSnapshot snapshot) {
    Parts clusterParts = snapshot.memory(cluster, Parts.class).orElse(Parts.NONE);
    return snapshot.groups(alike).entrySet().stream()
        .flatMap(group -> {
          M machine = group.getValue().getFirst();
          Parts parts = snapshot.memory(machine, Parts.class).orElse(Parts.NONE);
          return HostRequest.of(machine, snapshot)
              .filter(_ -> Marks.hasFinalizer(machine, controller.finalizer()))
              .map(request -> new HostContext<>(cluster, clusterParts, request, snapshot.cluster()))
              .flatMap(context -> find(machine, context, parts, snapshot))
              .map(use ->
                  runs(parts) && use.booted().isEmpty() && group.getKey().planned()
                      ? use.unidentified()
                      : use)
              .map(use ->
                  controller.denial(cluster, parts, snapshot).map(use::unreadable).orElse(use))
              // No read will come for a machine that requests none.
              .filter(use -> group.getKey().planned() || use.isAnswered())
              .filter(use -> !use.canWaitForBoot())
              .stream();
        })
        .toList();
  }

  /** The part of a Cluster's record that its machines read beside the essentials. */
  static String pinOf(ClusterDesired cluster) {
    return cluster.getMeta().getAnnotations().getOrDefault(RolloutAnnotations.IMAGE_PIN, "");
  }
}
