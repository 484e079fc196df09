package io.clusterapi.simulator.workload.kubelet;

/**
 * Where Pods reach the API of their cluster.
 *
 * @param endpoint the host of the cluster's endpoint, which its certificate names
 * @param host the address of that endpoint
 * @param authority the CA of its certificate, PEM
 */
public record ApiAddress(String endpoint, String host, int port, String authority) {
  /** A host that Pods find and that the certificate names. Only a cloud's DNS knows its names. */
  String serviceHost() {
    return endpoint.equals(host) ? host : "kubernetes.default.svc";
  }
}
