package io.clusterapi.gateway.host.source;

import io.clusterapi.gateway.reference.Source;
import java.util.List;

/**
 * A kubeconfig that a cluster may have. Upstream's contract gives only the names of these Secrets.
 * A name does not tell its cluster: {@code a-user-kubeconfig} may belong to "a" or to "a-user".
 *
 * @param forUsers whether it is the kubeconfig for people that a managed control plane adds
 */
record Kubeconfig(String namespace, String cluster, boolean forUsers) {
  static List<Kubeconfig> ofCluster(String namespace, String cluster) {
    return List.of(
        new Kubeconfig(namespace, cluster, false), new Kubeconfig(namespace, cluster, true));
  }

  Source source() {
    return Source.secret(namespace, cluster + (forUsers ? "-user-kubeconfig" : "-kubeconfig"));
  }
}
