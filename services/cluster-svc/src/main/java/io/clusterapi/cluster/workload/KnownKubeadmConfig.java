package io.clusterapi.cluster.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.cluster.planning.workload.KubeadmObservation;
import java.util.Optional;

/** What a link has read from the cluster's kubeadm-config. The link's lock guards it. */
final class KnownKubeadmConfig {
  /** In place of the number of control plane Nodes at the last read of kubeadm-config. */
  static final int UNREAD = -1;

  private boolean present;
  private int readWith = UNREAD;
  private KubeadmObservation network;

  KnownKubeadmConfig(boolean present) {
    this.present = present;
  }

  boolean isPresent() {
    return present;
  }

  /** A change of kubeadm-config takes effect with a new control plane Node. */
  boolean isDue(int controlPlaneNodes) {
    return controlPlaneNodes != readWith;
  }

  void markUnread() {
    readWith = UNREAD;
  }

  /** Takes the result of a read, and returns its network settings if they have changed. */
  Optional<KubeadmObservation> update(Optional<JsonNode> found, int controlPlaneNodes) {
    present |= found.isPresent();
    readWith = found.isPresent() ? controlPlaneNodes : UNREAD;
    Optional<KubeadmObservation> changed =
        found
            .filter(one -> one.has("networking"))
            .map(KubeadmObservation::of)
            .filter(seen -> !seen.equals(network));
    network = changed.orElse(network);
    return changed;
  }
}
