package io.clusterapi.clusterctl.command.generate;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code generate}. */
@Command(
    name = "generate",
    description = "Generates manifests from templates.",
    subcommands = {
      GenerateCluster.class,
      GeneratePolicy.class,
      GenerateProvider.class,
      GenerateYaml.class
    },
    synopsisSubcommandLabel = "COMMAND")
public final class Generate implements Runnable {
  @Spec private CommandSpec spec;

  @Override
  public void run() {
    spec.commandLine().usage(spec.commandLine().getOut());
  }
}
