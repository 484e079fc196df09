package io.clusterapi.clusterctl.command;

import io.clusterapi.clusterctl.install.Text;
import io.clusterapi.clusterctl.install.Upgrader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The commands that upgrade the management plane. */
final class UpgradeStack {
  private static final String CONTRACT = "v1beta2";

  private UpgradeStack() {}

  @Command(
      name = "plan",
      abbreviateSynopsis = true,
      description = {
        "Shows what an upgrade of the management plane would change.",
        "Compares the installation with the version of this clusterctl. Changes nothing."
      })
  static final class Plan implements Runnable {
    private final Terminal terminal;

    @Mixin private HostOptions host;
    @Mixin private ReleaseOptions release;

    Plan(Terminal terminal) {
      this.terminal = terminal;
    }

    @Override
    public void run() {
      new Upgrader(host.connect(terminal)).plan(Version.read(), release::over);
    }
  }

  @Command(
      name = "apply",
      abbreviateSynopsis = true,
      description = {
        "Upgrades the management plane to the version of this clusterctl.",
        "Replaces all services together, whichever providers you name, and migrates their tables. The management API pauses meanwhile; clusters keep running. After a failure it goes back if the old version can read the data. After an interruption, run it again."
      })
  static final class Apply implements Runnable {
    private final Terminal terminal;

    @Mixin private HostOptions host;
    @Mixin private ReleaseOptions release;
    @Mixin private ProviderOptions providers;

    @Option(
        names = "--contract",
        paramLabel = "VERSION",
        defaultValue = CONTRACT,
        description = "The contract of Cluster API: v1beta2.")
    private String contract;

    @Option(names = "--wait-providers", description = "Has no effect: an upgrade always waits.")
    @SuppressWarnings("unused") // Scripts for upstream pass it.
    private boolean wait;

    Apply(Terminal terminal) {
      this.terminal = terminal;
    }

    @Override
    public void run() {
      if (!contract.equals(CONTRACT)) {
        throw Text.failure(
            "--contract is %s, but this version implements %s.".formatted(contract, CONTRACT),
            "Leave the option out.");
      }
      providers.check();
      new Upgrader(host.connect(terminal)).apply(Version.read(), release::over);
    }
  }

  @Command(
      name = "rollback",
      abbreviateSynopsis = true,
      description = {
        "Undoes the last upgrade of the management plane.",
        "Replaces all services by those from before. Changes no data, and refuses when the old version cannot read it."
      })
  static final class Rollback implements Runnable {
    private final Terminal terminal;

    @Mixin private HostOptions host;

    @Option(
        names = "--data-restored",
        description = "Says that you have restored PostgreSQL and Kafka from before the upgrade.")
    private boolean dataRestored;

    Rollback(Terminal terminal) {
      this.terminal = terminal;
    }

    @Override
    public void run() {
      new Upgrader(host.connect(terminal)).rollBack(dataRestored);
    }
  }
}
