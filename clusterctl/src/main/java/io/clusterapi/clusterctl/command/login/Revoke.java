package io.clusterapi.clusterctl.command.login;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code revoke}. */
@Command(
    name = "revoke",
    description = "Ends a user's sessions.",
    subcommands = RevokeSessions.class,
    synopsisSubcommandLabel = "COMMAND")
public final class Revoke implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }
}
