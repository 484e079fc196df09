package io.clusterapi.clusterctl.command.cluster;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code validate}. */
@Command(
    name = "validate",
    description = "Tests whether a cluster works.",
    subcommands = ValidateCluster.class,
    synopsisSubcommandLabel = "COMMAND")
public final class Validate implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }
}
