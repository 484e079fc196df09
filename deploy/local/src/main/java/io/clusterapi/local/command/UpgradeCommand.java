package io.clusterapi.local.command;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.clusterctl.install.DataFormat;
import io.clusterapi.local.Component;
import io.clusterapi.local.Options;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.StateFolder;
import io.clusterapi.local.upgrade.LocalUpgrade;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "upgrade",
    description = "Brings the data of an earlier version to this one, or back.",
    synopsisSubcommandLabel = "COMMAND",
    mixinStandardHelpOptions = true)
final class UpgradeCommand {
  @ParentCommand private Capi capi;

  @Command(
      name = "plan",
      description = "Shows the migrations and the steps. Changes no data.",
      mixinStandardHelpOptions = true)
  void plan() {
    upgrade(stack().options()).plan();
  }

  @Command(
      name = "apply",
      description =
          "Stops the stack, copies its data, and leaves this version running, which migrates the tables.",
      mixinStandardHelpOptions = true)
  void apply(
      @Option(
              names = "--cloud",
              paramLabel = "sim|real",
              description =
                  "The clouds to run with. Default: those of the running stack, or else sim.")
          CloudChoice cloud)
      throws IOException {
    Options before = stack().options();
    CloudChoice chosen = chooseClouds(capi.state(), cloud);
    BringUp start = bringUp(chosen.on(before));
    upgrade(before)
        .apply(
            () -> {
              StateFolder.writePrivately(cloudsFile(capi.state()), chosen.name());
              start.run();
            });
    Files.deleteIfExists(cloudsFile(capi.state()));
  }

  @Command(
      name = "rollback",
      description =
          "Stops the stack and restores the data from before the upgrade. Later changes of objects are lost.",
      mixinStandardHelpOptions = true)
  void rollback(
      @Option(
              names = "--force",
              description =
                  "Also when Clusters or Machines have come or gone since, or the database does not start.")
          boolean force)
      throws IOException {
    upgrade(stack().options()).rollBack(force);
    Files.deleteIfExists(cloudsFile(capi.state()));
  }

  /** The upgrade stops the stack, so a repeated command cannot see its clouds without this file. */
  private static Path cloudsFile(StateFolder state) {
    return state.root().resolve("upgrade-clouds");
  }

  /**
   * With the wrong clouds, the providers would take every machine for lost.
   *
   * @param asked the value of {@code --cloud}; null without it
   */
  static CloudChoice chooseClouds(StateFolder state, CloudChoice asked) throws IOException {
    Set<Component> recorded = new StackRecords(state).recorded();
    if (recorded.contains(Component.GATEWAY)) {
      CloudChoice inUse =
          recorded.contains(Component.SIMULATOR) ? CloudChoice.sim : CloudChoice.real;
      StateFolder.writePrivately(cloudsFile(state), inUse.name());
    }
    if (asked != null) {
      return asked;
    }
    if (Files.exists(cloudsFile(state))) {
      return CloudChoice.valueOf(Files.readString(cloudsFile(state)));
    }
    if (Files.exists(state.data(Component.POSTGRES))
        && !Files.exists(state.data(Component.SIMULATOR))) {
      throw new Failure("This stack has never run with simulated clouds.", "Add --cloud real.");
    }
    return CloudChoice.sim;
  }

  private BringUp stack() {
    return bringUp(Options.of(capi.project(), capi.settings()).withEndsWithThisJvm(false));
  }

  private BringUp bringUp(Options options) {
    return new BringUp(options, capi.terminal(), (component, exitCode) -> {});
  }

  private LocalUpgrade upgrade(Options options) {
    return new LocalUpgrade(
        options, Clusterctl.version(), DataFormat.builtIn(), capi.terminal()::line);
  }
}
