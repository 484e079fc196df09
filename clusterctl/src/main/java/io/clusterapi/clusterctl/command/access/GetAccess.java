package io.clusterapi.clusterctl.command.access;

import io.clusterapi.clusterctl.command.options.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code get access}. */
@Command(
    name = "access",
    description =
        "Prints a kubeconfig with short-lived personal credentials for a workload cluster.",
    footer = {"", "Example:", "  clusterctl get access demo --role edit > demo.kubeconfig"})
final class GetAccess implements Runnable {
  private final Terminal terminal;

  @Mixin private AccessOptions options;

  @Option(
      names = "--command",
      paramLabel = "PROGRAM",
      defaultValue = "clusterctl",
      description = "Command that kubectl runs to start clusterctl. Default: clusterctl.")
  private String program;

  GetAccess(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    terminal.data().print(options.describe(options.renew(terminal), program, terminal));
    terminal.data().flush();
  }
}
