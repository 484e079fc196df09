package io.clusterapi.clusterctl.command.stack;

import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Kubeconfig;
import io.clusterapi.clusterctl.command.options.Seconds;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.install.Host;
import io.clusterapi.clusterctl.install.Text;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options that name the Kubernetes cluster in which the management plane runs. */
public final class HostOptions {
  @Option(
      names = "--kubeconfig",
      paramLabel = "FILE",
      description = "Kubeconfig of the management cluster. Default: $KUBECONFIG, ~/.kube/config.")
  private Path kubeconfig;

  @Option(
      names = "--kubeconfig-context",
      paramLabel = "NAME",
      description = "Kubeconfig context to use. Default: the current context.")
  private String context;

  @Option(
      names = "--wait-provider-timeout",
      paramLabel = "SECONDS",
      converter = Seconds.class,
      defaultValue = "300",
      description = "Timeout for each step that waits. Default: 300 seconds.")
  private int timeoutSeconds;

  public Host connect(Terminal terminal) {
    if (timeoutSeconds < 1) {
      throw Text.failure(
          "--wait-provider-timeout is " + timeoutSeconds + ", which is too short.",
          "Specify 1 second or more.");
    }
    Kubeconfig found =
        Kubeconfig.read(
            Kubeconfig.find(
                Optional.ofNullable(kubeconfig),
                terminal.environment(),
                terminal.workingDirectory()),
            Optional.ofNullable(context));
    return new Host(
        ApiClient.of(found, warning -> terminal.err().println("Warning: " + warning)),
        terminal.clock(),
        Duration.ofSeconds(timeoutSeconds),
        terminal.out()::println);
  }
}
