package io.clusterapi.clusterctl.command.access;

import io.clusterapi.clusterctl.access.Access;
import io.clusterapi.clusterctl.command.options.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code get access}. */
@Command(
    name = "access",
    description =
        "Prints a kubeconfig with short-lived personal credentials for a workload cluster.",
    footer = {
      "",
      "Examples:",
      "  clusterctl get access demo --use",
      "  clusterctl get access demo --role edit > demo.kubeconfig"
    })
final class GetAccess implements Runnable {
  private final Terminal terminal;

  @Mixin private AccessOptions options;

  @Option(
      names = "--command",
      paramLabel = "PROGRAM",
      defaultValue = "clusterctl",
      description =
          "Name or path of the clusterctl program, which kubectl runs to get credentials. Default: clusterctl.")
  private String program;

  @Option(
      names = "--use",
      description =
          "Adds the context to your kubeconfig and makes it the current one, instead of printing it.")
  private boolean use;

  GetAccess(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    options.leaveWorkloadContext(terminal);
    Access access = options.renew(terminal);
    if (use) {
      options.use(access, program, terminal);
      return;
    }
    terminal.data().print(options.describe(access, program, terminal));
    terminal.data().flush();
  }
}
