package io.clusterapi.provider.lifecycle;

import io.clusterapi.events.MachineDeploymentDesired;
import io.clusterapi.loop.plan.ClusterOwner;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.model.Kinds;
import io.clusterapi.model.Mapper;
import io.clusterapi.provider.part.PartSpec;
import io.clusterapi.provider.part.Parts;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Fills {@code status.capacity} of a cluster's machine templates. A template names no account, so
 * the cluster looks its size up, as a part that goes once the template is filled.
 *
 * @param unknownSize the size of a template without a capacity; empty for a filled template
 * @param fill writes the capacity into a copy of the template
 */
public record TemplateCapacities<T extends HasMetadata>(
    Class<T> type, Function<T, Optional<Capacity.Size>> unknownSize, BiConsumer<T, Capacity> fill) {

  /** The parts to look up, and the updates of the templates whose sizes are known. */
  record Plan(List<PartSpec> lookups, List<Effect> updates) {
    static final Plan NOTHING = new Plan(List.of(), List.of());
  }

  Plan plan(ClusterSnapshot snapshot, Class<? extends HasMetadata> machineType, Parts parts) {
    List<T> unfilled =
        templates(snapshot, machineType)
            .filter(
                template -> !Marks.deleting(template) && unknownSize.apply(template).isPresent())
            .toList();
    return new Plan(
        unfilled.stream().map(this::lookup).distinct().toList(),
        unfilled.stream()
            .flatMap(template ->
                parts
                    .ready(lookup(template).key())
                    .flatMap(part -> Capacity.of(part.attributes()))
                    .map(capacity -> update(template, capacity))
                    .stream())
            .toList());
  }

  /**
   * The templates that are named after the cluster, as those of upstream's flavors and of a class
   * are, and those of its machines and MachineDeployments. Reading all templates of the namespace
   * would plan every cluster there again whenever a template changes.
   */
  private Stream<T> templates(ClusterSnapshot snapshot, Class<? extends HasMetadata> machineType) {
    return Stream.of(
            snapshot.sharedNamedAfterCluster(type).stream()
                .map(template -> template.getMetadata().getName()),
            ClusterOwner.templatesOf(snapshot, machineType),
            snapshot.views(MachineDeploymentDesired.class).stream()
                .map(MachineDeploymentDesired::getInfrastructureRef)
                .filter(template ->
                    template != null && template.getKind().equals(Kinds.of(type).kind()))
                .map(template -> template.getName()))
        .flatMap(names -> names)
        .distinct()
        .flatMap(name -> snapshot.sharedNamed(type, name).stream());
  }

  private PartSpec lookup(T template) {
    Capacity.Size size = unknownSize.apply(template).orElseThrow();
    return PartSpec.of(Capacity.KIND + "-" + size.name(), Capacity.KIND, size).lookedUp();
  }

  private Effect update(T template, Capacity capacity) {
    T filled = Mapper.copy(template, type);
    fill.accept(filled, capacity);
    return new Effect.Update(filled, capacity.note());
  }
}
