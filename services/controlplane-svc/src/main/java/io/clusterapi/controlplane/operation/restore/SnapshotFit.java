package io.clusterapi.controlplane.operation.restore;

import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.controlplane.planning.cluster.Versions;
import io.clusterapi.controlplane.storage.SnapshotManifest;
import io.clusterapi.loop.operation.OperationFailure;

/** Refuses a snapshot that does not fit a cluster. It trusts only the store's sealed manifest. */
final class SnapshotFit {
  /** The first etcd that can raise the revision of a restored snapshot. */
  private static final String OLDEST_ETCD = "3.5.10";

  private SnapshotFit() {}

  static void check(SnapshotManifest manifest, Request request) {
    SnapshotManifest.Source source = manifest.source();
    String version = request.text("version");
    checkOwner(source.clusterUID(), request);
    if (!source.alarms().isEmpty()) {
      throw refusal(
          "AlarmInSnapshot",
          "contains an etcd alarm, so etcd would reject kubeadm's writes; choose an older"
              + " snapshot");
    }
    int ahead =
        Versions.of(version).getMinor() - Versions.of(source.kubernetesVersion()).getMinor();
    if (ahead < 0 || ahead > 1) {
      throw refusal(
          "VersionMismatch",
          ("is from Kubernetes %s, but the control plane has %s; choose a snapshot from the control"
                  + " plane's minor version or the one before%s")
              .formatted(
                  source.kubernetesVersion(),
                  version,
                  ahead > 1 ? ", or roll back to its version with clusterctl upgrade undo" : ""));
    }
    if (Versions.of(source.etcdVersion()).isLowerThan(OLDEST_ETCD)) {
      throw refusal(
          "VersionMismatch",
          ("is from etcd %s, but an EtcdRestore needs etcd %s or newer; decrypt the snapshot and"
                  + " restore it manually")
              .formatted(source.etcdVersion(), OLDEST_ETCD));
    }
  }

  private static void checkOwner(String owner, Request request) {
    if (isRecovery(request) && !owner.equals(request.text("originalClusterUID"))) {
      throw refusal(
          "ForeignSnapshot",
          ("is from the Cluster with UID %s, but spec.originalClusterUID is a different UID;"
                  + " correct that field, or choose another snapshot")
              .formatted(owner));
    }
    if (!isRecovery(request) && !owner.equals(request.text("clusterUID"))) {
      throw refusal(
          "ForeignSnapshot",
          ("is from another Cluster; choose a snapshot of this Cluster."
                  + " If the other Cluster is lost and this Cluster should replace it, set"
                  + " spec.originalClusterUID (--original-uid %s)")
              .formatted(owner));
    }
  }

  /** Whether the Cluster takes the place of a lost one. */
  static boolean isRecovery(Request request) {
    return !request.text("originalClusterUID").isEmpty();
  }

  static OperationFailure refusal(String reason, String problem) {
    return OperationFailure.terminal(reason, "spec.snapshotName: the snapshot " + problem);
  }
}
