package io.clusterapi.clusterctl.command;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.Kubeconfig;
import picocli.CommandLine.Option;

/** Options of the commands that call the management API in one namespace. */
final class Management extends PlaneOptions {

  @Option(
      names = {"-n", "--namespace"},
      paramLabel = "NAME",
      description = "Namespace of the cluster. Default: that of the context.")
  private String namespace;

  String namespaceOffline() {
    return namespace == null ? "default" : namespace;
  }

  String namespace(Kubeconfig kubeconfig) {
    return namespace == null ? kubeconfig.namespace() : namespace;
  }

  String namespace(ApiClient api) {
    return namespace == null ? api.namespace() : namespace;
  }

  static Failure noCluster(String namespace, String name) {
    return new Failure(
        "There is no cluster " + name + " in the namespace " + namespace + ".",
        "See which there are with kubectl get clusters -A, and name the namespace with -n.");
  }
}
