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
          "holds an alarm of etcd, which would refuse kubeadm's writes; name an older one");
    }
    int ahead =
        Versions.of(version).getMinor() - Versions.of(source.kubernetesVersion()).getMinor();
    if (ahead < 0 || ahead > 1) {
      throw refusal(
          "VersionMismatch",
          "is of Kubernetes %s and the control plane of %s; name one of the same minor version or the one before%s"
              .formatted(
                  source.kubernetesVersion(),
                  version,
                  ahead > 1 ? ", or go back to its version with clusterctl upgrade undo" : ""));
    }
    if (Versions.of(source.etcdVersion()).isLowerThan(OLDEST_ETCD)) {
      throw refusal(
          "VersionMismatch",
          "is of etcd %s, and a restore needs %s; decrypt it and restore it by hand"
              .formatted(source.etcdVersion(), OLDEST_ETCD));
    }
  }

  private static void checkOwner(String owner, Request request) {
    if (isRecovery(request) && !owner.equals(request.text("originalClusterUID"))) {
      throw refusal(
          "ForeignSnapshot",
          "is of the Cluster with the UID %s, and spec.originalClusterUID names another; correct one of them"
              .formatted(owner));
    }
    if (!isRecovery(request) && !owner.equals(request.text("clusterUID"))) {
      throw refusal(
          "ForeignSnapshot",
          ("is of another Cluster; name one of this Cluster. If that Cluster is lost and this one shall"
                  + " take its place, set spec.originalClusterUID (--original-uid %s)")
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
