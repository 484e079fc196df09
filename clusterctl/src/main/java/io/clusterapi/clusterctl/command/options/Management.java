package io.clusterapi.clusterctl.command.options;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.Kubeconfig;
import picocli.CommandLine.Option;

/** Options of the commands that call the management API in one namespace. */
public final class Management extends PlaneOptions {

  @Option(
      names = {"-n", "--namespace"},
      paramLabel = "NAME",
      description = "Namespace of the cluster. Default: the context's namespace.")
  private String namespace;

  public String namespaceOffline() {
    return namespace == null ? "default" : namespace;
  }

  public String namespace(Kubeconfig kubeconfig) {
    return namespace == null ? kubeconfig.namespace() : namespace;
  }

  public String namespace(ApiClient api) {
    return namespace == null ? api.namespace() : namespace;
  }

  public static Failure noCluster(String namespace, String name) {
    return new Failure(
        "There is no cluster " + name + " in the namespace " + namespace + ".",
        "List the clusters with kubectl get clusters -A, and specify the namespace with -n.");
  }
}
