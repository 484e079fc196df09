package io.clusterapi.clusterctl.command.stack;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Kubeconfig;
import io.clusterapi.clusterctl.command.options.Management;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.setup.Installation;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setup}. */
@Command(
    name = "setup",
    description = "Creates the missing Secrets of an installation on Kubernetes.",
    footer = {"", "The Job capi-setup in deploy/kubernetes runs this command."})
public final class Setup implements Runnable {
  private final Terminal terminal;

  @Mixin private Management management;

  @Option(
      names = "--service-account",
      paramLabel = "FOLDER",
      description =
          "Directory with the credentials of a Pod's ServiceAccount, to use instead of a kubeconfig.")
  private Path serviceAccount;

  @Option(
      names = "--evaluation-servers",
      description =
          "Also creates the Secrets for the Kafka and PostgreSQL servers that the Kustomize"
              + " overlay named evaluation installs.")
  private boolean evaluationServers;

  Setup(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    ApiClient api =
        serviceAccount == null
            ? management.connect(terminal)
            : ApiClient.of(
                Kubeconfig.ofServiceAccount(serviceAccount, terminal.environment()),
                warning -> terminal.err().println("Warning: " + warning));
    new Installation(
            api, management.namespace(api), terminal.clock().instant(), terminal.out()::println)
        .ensure(evaluationServers);
  }
}
