package io.clusterapi.controlplane.planning.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.planning.machines.NewMachineQuestion;
import io.clusterapi.controlplane.planning.state.Restores;
import io.clusterapi.controlplane.planning.state.RunningSpec;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.operations.EtcdRestoreSpec;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.safety.EtcdImages;
import java.util.Optional;

/** Whether the Machine that follows the old control plane can start, and can restore etcd. */
final class NewMachineChecks {
  private NewMachineChecks() {}

  static Optional<Progress> findMissingEtcdutl(RestoreScope scope) {
    return EtcdImages.findMissingEtcdutl(Mapper.toTree(scope.specToBoot()))
        .filter(_ -> !scope.waives(EtcdRestoreSpec.ETCDUTL))
        .map(problem -> problem + " " + Restores.describeWaiver(EtcdRestoreSpec.ETCDUTL))
        .map(problem -> Progress.stalled("EtcdutlMissing", problem + describeUnusedEdit(scope)));
  }

  /**
   * Returns whether the provider has found nothing against the template, the image and the
   * credentials. Without Machines, the restore deletes nothing and need not ask.
   */
  static boolean ensureCloud(RestoreScope scope) {
    if (scope.waives(EtcdRestoreSpec.CLOUD) || scope.machines().isEmpty()) {
      return true;
    }
    ObjectNode question = NewMachineQuestion.of(scope.cluster(), scope.specToBoot());
    // An answer counts only for the template and the version of its question.
    Operation check =
        scope.operation(Restores.CHECK_MACHINE, ChildNames.token(question.toString()));
    scope.operations(Restores.CHECK_MACHINE).stream()
        .filter(other -> !other.id().equals(check.id()))
        .forEach(Operation::forget);
    if (check.progress() == Operation.Progress.FAILED) {
      OperationState.Problem found = check.state().flatMap(OperationState::problem).orElseThrow();
      scope.fail(Progress.stalled(found.reason(), found.message() + describeUnusedEdit(scope)));
      return false;
    }
    return scope.run(check, question, "Asking the provider whether a new Machine can start");
  }

  /** A user who has followed the remedy must learn why the edit has no effect. */
  static String describeUnusedEdit(RestoreScope scope) {
    return RunningSpec.copyOf(scope.specToBoot()).equals(RunningSpec.copyOf(scope.controlPlane()))
        ? ""
        : ". A restore uses the last control plane spec that was running."
            + " To use later edits of that spec, add --declared-spec, or set the EtcdRestore's spec.useDeclaredSpec";
  }
}
