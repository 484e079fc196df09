package io.clusterapi.cluster.planning.workload;

import java.time.Instant;

/**
 * State of the link to a workload cluster. It is not stored, and it is published when it changes.
 *
 * @param connected the API server answers and accepts our credentials
 * @param message why the link is down; empty when connected
 * @param lastProbeSuccess when the API server last answered, null if never; while connected, when
 *     the link came up
 * @param kubeadmConfigPresent kubeadm finished its first init
 * @param etcdInDoubt nothing shows that etcd takes writes
 * @param certificateExpired the link is down because the server's certificate has expired
 */
public record LinkObservation(
    boolean connected,
    String message,
    Instant lastProbeSuccess,
    boolean kubeadmConfigPresent,
    boolean etcdInDoubt,
    boolean certificateExpired) {
  public LinkObservation(
      boolean connected,
      String message,
      Instant lastProbeSuccess,
      boolean kubeadmConfigPresent,
      boolean etcdInDoubt) {
    this(connected, message, lastProbeSuccess, kubeadmConfigPresent, etcdInDoubt, false);
  }
}
