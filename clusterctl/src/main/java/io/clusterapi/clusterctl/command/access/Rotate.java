package io.clusterapi.clusterctl.command.access;

import io.clusterapi.clusterctl.command.options.PlaneOptions;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.setup.Installation;
import io.clusterapi.clusterctl.setup.InstallationKeys;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code rotate}. */
@Command(
    name = "rotate",
    description = "Rotates the credentials of a cluster or of the management plane.",
    subcommands = RotateCluster.class,
    synopsisSubcommandLabel = "COMMAND")
public final class Rotate implements Runnable {
  private final Terminal terminal;

  @Spec private CommandSpec spec;

  Rotate(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    spec.commandLine().usage(terminal.data());
  }

  @Command(
      name = "installation",
      description =
          "Rotates the management plane's internal token, internal CA and Secret encryption key.",
      footer = {"", "Run the three phases in order. Each takes a few minutes to reach all Pods."})
  void installation(
      @Mixin PlaneOptions plane,
      @Option(
              names = {"-n", "--namespace"},
              paramLabel = "NAME",
              defaultValue = "capi-system",
              description = "Namespace of the installation. Default: capi-system.")
          String namespace,
      @Option(
              names = "--to",
              required = true,
              paramLabel = "PHASE",
              description =
                  "Rotation phase to run: trust (accept the new keys too), switch (start using the new"
                      + " keys) or retire (stop accepting the old keys).")
          InstallationKeys.Phase phase) {
    new Installation(
            plane.connect(terminal), namespace, terminal.clock().instant(), terminal.out()::println)
        .rotate(phase);
  }
}
