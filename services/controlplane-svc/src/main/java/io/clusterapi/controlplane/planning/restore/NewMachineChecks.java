package io.clusterapi.controlplane.planning.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.cluster.Versions;
import io.clusterapi.controlplane.planning.machines.NewMachineQuestion;
import io.clusterapi.controlplane.planning.state.Restores;
import io.clusterapi.controlplane.planning.state.RunningSpec;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.loop.plan.OperationState;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.operations.EtcdRestoreSpec;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.planning.ChildNames;
import java.util.Optional;
import org.semver4j.Semver;

/** Whether the Machine that follows the old control plane can start, and can restore etcd. */
final class NewMachineChecks {
  private static final String IMAGE_TAG =
      "spec.kubeadmConfigSpec.clusterConfiguration.etcd.local.imageTag";

  private NewMachineChecks() {}

  /**
   * etcdctl cannot restore since etcd 3.6, and Kubernetes' image has etcdutl only since 3.6.5.
   * kubeadm takes 3.6.4 in v1.34.0 and v1.34.1.
   */
  static Optional<Progress> findMissingEtcdutl(RestoreScope scope) {
    KubeadmControlPlane next = scope.specToBoot();
    String version = next.getSpec().version;
    String tag = Mapper.toTree(next).at("/" + IMAGE_TAG.replace('.', '/')).asText();
    boolean missing = tag.isEmpty() ? isEarly(version, 1, 34, 2) : isEarly(tag, 3, 6, 5);
    if (!missing || scope.waives(EtcdRestoreSpec.ETCDUTL)) {
      return Optional.empty();
    }
    return Optional.of(
        Progress.stalled(
            "EtcdutlMissing",
            ("KubeadmControlPlane %s would run %s, whose image lacks etcdutl and cannot restore a"
                        + " snapshot. Set %s to 3.6.5-0 or newer, or use a host that has etcdutl. %s")
                    .formatted(
                        Metadata.name(next),
                        tag.isEmpty() ? "the etcd of Kubernetes " + version : "etcd " + tag,
                        IMAGE_TAG,
                        Restores.describeWaiver(EtcdRestoreSpec.ETCDUTL))
                + describeHeldEdit(scope)));
  }

  /** Whether the version is an earlier patch of the same minor version. */
  private static boolean isEarly(String version, int major, int minor, int patch) {
    Semver found = Versions.of(version);
    return found.getMajor() == major && found.getMinor() == minor && found.getPatch() < patch;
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
      scope.fail(Progress.stalled(found.reason(), found.message() + describeHeldEdit(scope)));
      return false;
    }
    return scope.run(check, question, "Asking the provider whether a new Machine can start");
  }

  /** A user who has followed the remedy must learn why the edit has no effect. */
  private static String describeHeldEdit(RestoreScope scope) {
    return RunningSpec.copyOf(scope.specToBoot()).equals(RunningSpec.copyOf(scope.controlPlane()))
        ? ""
        : ". The control plane's edits are held, and count only if you release them, or name its"
            + " version in the EtcdRestore's spec.version";
  }
}
