package io.clusterapi.local.command;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.local.AdminKubeconfig;
import io.clusterapi.local.Component;
import io.clusterapi.local.Options;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.cluster.ClusterKubeconfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "kubeconfig",
    description = {
      "Prints the path of the management API's administrator kubeconfig.",
      "With CLUSTER, writes that cluster's kubeconfig and prints its path."
          + " If the API server's host name exists only in a simulated cloud's DNS, the kubeconfig"
          + " uses the server's IP address."
    },
    mixinStandardHelpOptions = true)
final class KubeconfigCommand implements Callable<Integer> {
  @ParentCommand private Capi capi;

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "CLUSTER",
      description = "Name of a cluster in this management plane.")
  private String cluster;

  @Option(
      names = {"-n", "--namespace"},
      defaultValue = "default",
      description = "The cluster's namespace (default: ${DEFAULT-VALUE}).")
  private String namespace;

  @Option(
      names = "--external",
      description =
          "Prints the contents of an administrator kubeconfig that works on other computers,"
              + " because it connects to capi.external-url.")
  private boolean external;

  @Override
  public Integer call() throws IOException {
    if (external && cluster != null) {
      throw new Failure(
          "--external applies only to the management API's kubeconfig, not to a cluster's.",
          "Use: clusterctl get kubeconfig " + cluster);
    }
    if (external) {
      capi.terminal().data(AdminKubeconfig.forExternalUrl(capi.preparedOptions()).strip());
      return 0;
    }
    Path file = cluster == null ? management() : ofCluster();
    capi.terminal().data(file.toString());
    return 0;
  }

  private Path management() {
    Path file = capi.state().adminKubeconfig();
    if (!Files.exists(file)) {
      throw new Failure(
          "There is no kubeconfig yet: the management plane creates it when it first starts.",
          capi.notRunning().next());
    }
    return file;
  }

  private Path ofCluster() {
    ApiClient api = ManagementApi.connect(capi);
    boolean simulated = new StackRecords(capi.state()).running().containsKey(Component.SIMULATOR);
    return ClusterKubeconfig.write(
            api,
            capi.output(),
            namespace,
            cluster,
            simulated
                ? Optional.of(Options.of(capi.project(), capi.settings()).simulatedDns())
                : Optional.empty())
        .file();
  }
}
