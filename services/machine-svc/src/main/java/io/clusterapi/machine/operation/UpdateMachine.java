package io.clusterapi.machine.operation;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.inplace.Clones;
import io.clusterapi.http.inplace.UpdaterClient;
import io.clusterapi.http.inplace.UpdaterOperation;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.machine.planning.machine.MachineUpdate;
import io.clusterapi.machine.planning.state.MachineReason;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.runtime.InPlaceMarks;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;

/** Calls the hook UpdateMachine until the extension reports the end of its work. */
@Singleton
class UpdateMachine extends UpdaterOperation<MachineUpdate.Subject> {
  UpdateMachine(ServiceClient services) {
    super(MachineUpdate.UPDATE, MachineUpdate.Subject.class, services);
  }

  @Override
  protected Uni<OperationResult> perform(
      MachineUpdate.Subject request, Clones clones, UpdaterClient updater) {
    return clones
        .readAll(Machine.class, request.machine())
        .invoke(objects -> {
          requireMark(objects.infrastructure());
          objects.bootstrap().ifPresent(UpdateMachine::requireMark);
        })
        .chain(updater::update)
        .map(completion -> OperationResult.of(Mapper.valueToTree(completion).toString()));
  }

  /** A foreign control plane writes the objects itself. The mark shows that it has. */
  private static void requireMark(JsonNode object) {
    if (!object.at("/metadata/annotations").has(InPlaceMarks.IN_PROGRESS)) {
      throw OperationFailure.throttled(
          MachineReason.InPlaceUpdating.name(),
          "waiting for the annotation %s on %s %s"
              .formatted(
                  InPlaceMarks.IN_PROGRESS,
                  object.path("kind").asText(),
                  object.at("/metadata/name").asText()),
          null);
    }
  }
}
