package io.clusterapi.local.command;

import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.clusterctl.install.DataFormat;
import io.clusterapi.local.Options;
import io.clusterapi.local.upgrade.LocalUpgrade;
import java.io.IOException;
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
              description = "The clouds to run with. Default: as at the last start.")
          CloudChoice cloud)
      throws IOException {
    Options before = stack().options();
    BringUp start = bringUp(StoredCloudChoice.of(before).forRestart(cloud).on(before));
    upgrade(before).apply(start::run);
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
    Options options = stack().options();
    upgrade(options).rollBack(force);
    StoredCloudChoice.of(options).forget();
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
