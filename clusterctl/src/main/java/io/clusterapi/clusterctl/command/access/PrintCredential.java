package io.clusterapi.clusterctl.command.access;

import io.clusterapi.clusterctl.command.options.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code credential}. */
@Command(
    name = "credential",
    description =
        "Prints a short-lived credential for a workload cluster."
            + " kubectl runs this command as a credential plugin.",
    footer = {"", "clusterctl get access prints a kubeconfig that calls this command."})
public final class PrintCredential implements Runnable {
  private final Terminal terminal;

  @Mixin private AccessOptions options;

  PrintCredential(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    terminal.data().println(options.find(terminal).toExecCredential());
  }
}
