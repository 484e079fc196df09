package io.clusterapi.controlplane.planning.restore;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.pki.AdminKubeconfig;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterCertificates;
import io.clusterapi.controlplane.pki.RotationKeys;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.machines.MachineRequests;
import io.clusterapi.controlplane.planning.members.ControlPlaneRemoval;
import io.clusterapi.controlplane.planning.state.Restores;
import io.clusterapi.controlplane.planning.state.Rotations;
import io.clusterapi.events.ClusterDesired;
import io.clusterapi.events.MachineDesired;
import io.clusterapi.events.Meta;
import io.clusterapi.model.operations.EtcdRestoreSpec;
import io.clusterapi.model.operations.EtcdSnapshot;
import io.clusterapi.model.operations.Progress;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The further steps of a restore whose Cluster takes the place of a lost one, the original. Any
 * other restore passes each step at once.
 */
final class Recovery {
  /** These owners replace a deleted Machine. */
  private static final Set<String> GROUPS = Set.of("MachineSet", "MachinePool");

  private Recovery() {}

  /** Returns whether the original is gone, and its keys can replace the Cluster's. */
  static boolean checkOriginal(RestoreScope scope) {
    return run(false, "Making sure that the original Cluster is gone", scope);
  }

  /**
   * Looks for the original once more, and writes its keys. The Cluster's own Machines must be gone,
   * since nobody could reach them afterwards. Returns whether that is done.
   */
  static boolean takeKeys(RestoreScope scope) {
    return run(true, "Taking over the certificates and credentials of the original Cluster", scope);
  }

  private static boolean run(boolean takesKeys, String act, RestoreScope scope) {
    if (!applies(scope)) {
      return true;
    }
    EtcdRestoreSpec spec = scope.object().getSpec();
    Optional<EtcdSnapshot> source = scope.findSource();
    if (source.isEmpty()) {
      scope.fail(
          Progress.stalled(
              "SnapshotNotFound",
              "spec.snapshotName: EtcdSnapshot %s is no longer Ready; import it again"
                  .formatted(spec.snapshotName)));
      return false;
    }
    ObjectNode request =
        RestoredKeys.describe(scope.request(), scope)
            .put("store", source.get().getSpec().storeName)
            .put("id", source.get().getStatus().id)
            .put("clusterUID", scope.cluster().uid())
            .put("declaredAt", findDeclaration(scope).toString())
            .put("originalEndpoint", spec.originalEndpoint)
            .put("takesKeys", takesKeys);
    ClusterCertificates.needed(false).stream()
        .filter(purpose -> isReplaceable(purpose, scope))
        .map(CertificatePurpose::suffix)
        .forEach(request.putArray("replaceable")::add);
    return scope.run(
        scope.operation(Restores.SUCCEED_ORIGINAL, Boolean.toString(takesKeys)), request, act);
  }

  private static Instant findDeclaration(RestoreScope scope) {
    return scope.snapshot().view(ClusterDesired.class).orElseThrow().getMeta().getCreatedAt();
  }

  private static boolean isReplaceable(CertificatePurpose purpose, RestoreScope scope) {
    return !Rotations.isRotating(purpose, scope.snapshot())
        && scope
            .snapshot()
            .named(Secret.class, purpose.secretName(scope.cluster().name()))
            .filter(secret -> Metadata.isControlledBy(secret, scope.controlPlane()))
            .filter(secret -> !RotationKeys.isSupplied(secret))
            .isPresent();
  }

  /** The URL of the Cluster's endpoint, which the original's snapshot may not know. */
  static Optional<String> findNewServer(RestoreScope scope) {
    return scope
        .cluster()
        .endpoint()
        .filter(_ -> applies(scope))
        .map(endpoint -> AdminKubeconfig.server(endpoint.getHost(), endpoint.getPort()));
  }

  /**
   * Deletes the workers that their owners replace. They have joined the empty cluster with its
   * keys, and can never reach the restored one. A rollout would let a hold keep them.
   *
   * @return a sentence about the workers, for the restore's last message
   */
  static Optional<String> replaceWorkers(RestoreScope scope) {
    if (!applies(scope)) {
      return Optional.empty();
    }
    Note because =
        Note.of(
            ControlPlaneReason.Restoring,
            "EtcdRestore %s has recreated the cluster, so this Machine, which had joined the"
                + " original cluster, is replaced",
            Metadata.name(scope.object()));
    List<String> alone = new ArrayList<>();
    for (MachineDesired machine : scope.snapshot().views(MachineDesired.class)) {
      Meta meta = machine.getMeta();
      if (machine.getControlPlane() || meta.getDeletedAt() != null) {
        continue;
      }
      if (meta.getOwners().stream().anyMatch(owner -> GROUPS.contains(owner.getKind()))) {
        scope.effect(
            MachineRequests.deleteCommand(meta.getName(), meta.getUid(), scope.cluster(), because));
      } else {
        alone.add(meta.getName());
      }
    }
    return Optional.of(
        ". It now has the original Cluster's credentials; fetch its kubeconfig again. New"
            + " workers replace the current ones"
            + (alone.isEmpty()
                ? ""
                : ". Delete these stand-alone Machines, and create them again: "
                    + String.join(", ", ControlPlaneRemoval.shorten(alone))));
  }

  private static boolean applies(RestoreScope scope) {
    return scope.object().getSpec().originalClusterUID != null;
  }
}
