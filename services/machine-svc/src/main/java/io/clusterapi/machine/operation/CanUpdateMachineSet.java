package io.clusterapi.machine.operation;

import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.inplace.Clones;
import io.clusterapi.http.inplace.HookObjects;
import io.clusterapi.http.inplace.UpdaterClient;
import io.clusterapi.http.inplace.UpdaterOperation;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.machine.planning.deployment.InPlaceRollout;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.core.MachineSet;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.Objects;

/**
 * Asks whether the Machines of an old set can become those of the current set. A dry run on one of
 * their hosts follows, because a moved Machine whose provider refuses the change would be stuck.
 */
@Singleton
class CanUpdateMachineSet extends UpdaterOperation<InPlaceRollout.Question> {
  private final Clock clock;

  CanUpdateMachineSet(ServiceClient services, Clock clock) {
    super(InPlaceRollout.ASK, InPlaceRollout.Question.class, services);
    this.clock = clock;
  }

  /**
   * @param obstacle why no extension can update the set; empty if none is known
   */
  private record OldSet(HookObjects objects, String obstacle) {}

  @Override
  protected Uni<OperationResult> perform(
      InPlaceRollout.Question request, Clones clones, UpdaterClient updater) {
    return UpdaterClient.toResult(
        Uni.combine()
            .all()
            .unis(readOldSet(request, clones), clones.readAll(MachineSet.class, request.newSet()))
            .withUni((old, desired) ->
                updater.ask(
                    old.objects(),
                    desired,
                    old.obstacle(),
                    Uni.createFrom().deferred(() -> tryHost(request.machine(), desired, clones)),
                    clock)));
  }

  /** Users may delete the templates of an old set. Its Machines can still be replaced. */
  private static Uni<OldSet> readOldSet(InPlaceRollout.Question request, Clones clones) {
    return clones
        .readAll(MachineSet.class, request.oldSet())
        .map(objects -> new OldSet(objects, Objects.requireNonNullElse(request.obstacle(), "")))
        .onFailure(Clones.MissingTemplate.class)
        .recoverWithUni(missing ->
            clones
                .reconstructSet(request.oldSet(), request.machine())
                .map(objects -> new OldSet(objects, missing.getMessage())));
  }

  private static Uni<?> tryHost(String machine, HookObjects desired, Clones clones) {
    return clones
        .readAll(Machine.class, machine)
        .chain(objects ->
            clones.previewCloning(
                objects.infrastructure(), desired.infrastructure().at("/metadata/name").asText()));
  }
}
