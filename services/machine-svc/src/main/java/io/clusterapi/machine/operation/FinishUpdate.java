package io.clusterapi.machine.operation;

import io.clusterapi.http.ServiceClient;
import io.clusterapi.http.inplace.Clones;
import io.clusterapi.http.inplace.UpdaterClient;
import io.clusterapi.http.inplace.UpdaterOperation;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.machine.planning.machine.MachineUpdate;
import io.clusterapi.model.core.Machine;
import io.clusterapi.model.runtime.InPlaceMarks;
import io.smallrye.mutiny.Uni;
import jakarta.inject.Singleton;

/**
 * Removes the mark of an update from a Machine's infrastructure machine and bootstrap
 * configuration.
 */
@Singleton
class FinishUpdate extends UpdaterOperation<MachineUpdate.Subject> {
  FinishUpdate(ServiceClient services) {
    super(MachineUpdate.FINISH, MachineUpdate.Subject.class, services);
  }

  @Override
  protected Uni<OperationResult> perform(
      MachineUpdate.Subject request, Clones clones, UpdaterClient updater) {
    return clones
        .read(Machine.class, request.machine())
        .call(machine ->
            clones.removeAnnotation(
                machine.at("/spec/infrastructureRef"), InPlaceMarks.IN_PROGRESS))
        .call(machine ->
            clones.removeAnnotation(
                machine.at("/spec/bootstrap/configRef"), InPlaceMarks.IN_PROGRESS))
        .replaceWith(OperationResult.done());
  }
}
