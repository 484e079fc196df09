package io.clusterapi.clusterctl.command;

import io.clusterapi.clusterctl.command.rollout.Rollout;
import io.clusterapi.clusterctl.command.rollout.Topology;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code alpha}: upstream's group for {@code rollout} and {@code topology}. */
@Command(
    name = "alpha",
    hidden = true,
    description =
        "Provides the rollout and topology commands under the same names as upstream's clusterctl.",
    subcommands = {Rollout.class, Topology.class},
    synopsisSubcommandLabel = "COMMAND")
final class Alpha implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }
}
