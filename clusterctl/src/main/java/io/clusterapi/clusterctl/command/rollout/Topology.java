package io.clusterapi.clusterctl.command.rollout;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code topology}: commands for Clusters of a ClusterClass. */
@Command(
    name = "topology",
    description = "Previews changes to clusters that use a ClusterClass.",
    subcommands = PlanTopology.class,
    synopsisSubcommandLabel = "COMMAND")
public final class Topology implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }
}
