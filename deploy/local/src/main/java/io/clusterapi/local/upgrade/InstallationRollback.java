package io.clusterapi.local.upgrade;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.install.DataFormat;
import io.clusterapi.local.ExternalServers;
import io.clusterapi.local.Options;
import io.clusterapi.local.StackRecords;
import io.clusterapi.local.install.Host;
import io.clusterapi.local.install.InstallLayout;
import io.clusterapi.local.install.Installation;
import io.clusterapi.local.install.Release;
import io.clusterapi.local.server.ReleaseFormat;
import io.clusterapi.local.upgrade.UpgradeRecord.Phase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Returns an installation to the release before its last upgrade. A second call finishes an
 * interrupted one.
 *
 * @param restoreData whether the data returns to its copy from before the upgrade
 * @param force whether to accept the loss of Machines, or objects that use newer fields
 */
public record InstallationRollback(
    Installation installation,
    boolean restoreData,
    boolean force,
    boolean allowOutage,
    Consumer<String> out) {
  private static final String RESTORE_BACKUPS =
      "Run on each server: "
          + UpgradeTurn.STOP
          + "\nThen restore PostgreSQL and Kafka from your backups from before the upgrade, and run:"
          + " sudo capi upgrade rollback";

  public void run() {
    InstallLayout layout = installation.layout();
    try (UpgradeTurn turn = new UpgradeTurn(installation.options())) {
      turn.take();
      Release previous;
      try (StackRecords.Lock _ = installation.lock()) {
        previous = switchBack(turn);
      }
      out.accept("Starting release %s.".formatted(previous.name()));
      // Only that release knows its own units. Its command takes the lock itself.
      Host.Result started = call(previous, "install");
      if (!started.succeeded()) {
        installation.systemd().start();
        throw new Failure(
            message(started), "Fix the cause, and continue: sudo capi upgrade rollback");
      }
      installation.files().delete(UpgradeRecord.file(layout));
      out.accept("This server runs release %s again.".formatted(previous.name()));
    }
  }

  private Release switchBack(UpgradeTurn turn) {
    InstallLayout layout = installation.layout();
    UpgradeRecord record =
        UpgradeRecord.read(layout)
            .orElseThrow(() ->
                new Failure(
                    "There is no upgrade to roll back.",
                    "Only the last capi upgrade apply can be undone."));
    Path directory = layout.releases().resolve(record.previous());
    if (!Files.isDirectory(directory)) {
      throw new Failure(
          directory + " is missing, so the earlier release cannot start.",
          "Restore the earlier release's directory. Nothing was changed.");
    }
    Release previous = Release.of(directory, layout);
    boolean switched = !installation.currentRelease().equals(Optional.of(previous));
    // The copy is also of use when the earlier release has failed on the newer data.
    boolean restores =
        record.phase() == Phase.RESTORING
            || (restoreData
                && (switched || (record.phase() == Phase.ROLLING_BACK && record.hasCopy())));
    if (record.phase() != Phase.RESTORING && (switched || restores)) {
      prepare(record, previous, turn);
    }
    // An upgrade that never changed the link may have left the copy of an older upgrade.
    boolean keepsCopy =
        record.hasCopy() && !restores && (switched || record.phase() != Phase.UPGRADING);
    UpgradeRecord rollingBack = new UpgradeRecord(record.previous(), keepsCopy, Phase.ROLLING_BACK);
    (restores ? record.in(Phase.RESTORING) : rollingBack).write(installation);
    if (switched || restores) {
      installation.systemd().stop();
    }
    if (restores) {
      installation.runAsServiceUser("upgrade", "restore-data");
      installation.files().sync(layout.state().root());
      out.accept(
          "The pre-upgrade data is restored. The newer data is in %s."
              .formatted(layout.state().root().resolve(Backup.REPLACED)));
    }
    installation.activate(previous);
    rollingBack.write(installation);
    return previous;
  }

  /** Proves that the earlier release can run, and lowers the feature level for it. */
  private void prepare(UpgradeRecord record, Release previous, UpgradeTurn turn) {
    Host.Result checked = call(previous, "upgrade", "preflight");
    if (!checked.succeeded()) {
      throw new Failure(
          "Release %s cannot run here. %s".formatted(previous.name(), message(checked)), "");
    }
    Options options = installation.options();
    Optional<Backup.Contents> copy =
        new Backup(options.state())
            .contents()
            .filter(_ -> record.hasCopy() && new ExternalServers(options).isAllEmbedded());
    DataFormat format = ReleaseFormat.read(previous.source());
    boolean runsBeside = format.runsBeside(ReleaseFormat.read(installation.layout().current()));
    if (!runsBeside) {
      if (!restoreData) {
        requireEarlierTables(previous, format, copy.isPresent());
      }
      turn.requireOthersStoppedOrOn(previous);
    } else if (!allowOutage) {
      turn.requireStandby();
    }
    if (restoreData) {
      StoredData before =
          copy.orElseThrow(() ->
                  new Failure(
                      "--restore-data: there is no copy of the data from before the upgrade."
                          + " An upgrade copies the data only if both PostgreSQL and Kafka are embedded.",
                      runsBeside
                          ? "Roll back without --restore-data, or restore a backup."
                          : RESTORE_BACKUPS))
              .data();
      if (!force) {
        stopIfMachinesMatch(before);
      }
    } else if (runsBeside) {
      new LevelRollback(options, out)
          .lower(() -> StoredData.read(installation), format.featureLevel(), force);
    }
  }

  /**
   * Without a copy, the operator brings the earlier data back. {@link #force} only excuses a
   * database that this release cannot open, such as one of another major version.
   */
  private void requireEarlierTables(Release previous, DataFormat format, boolean hasCopy) {
    String cause = "Release %s cannot read the upgraded data.".formatted(previous.name());
    if (hasCopy) {
      throw new Failure(
          cause,
          "Restore the data too, which loses the changes since the upgrade:"
              + " sudo capi upgrade rollback --restore-data");
    }
    StoredData stored;
    try {
      stored = StoredData.read(installation);
    } catch (Failure unreadable) {
      if (force) {
        return;
      }
      throw new Failure(
          cause + " " + unreadable.getMessage(),
          "Fix the cause, or add --force if you have restored the data from before the upgrade.");
    }
    if (!stored.isKnownTo(format)) {
      throw new Failure(cause, RESTORE_BACKUPS);
    }
  }

  /** Compares again after the stop, since the services may have created a Machine meanwhile. */
  private void stopIfMachinesMatch(StoredData before) {
    StoredData.read(installation).requireSameMachines(before);
    installation.systemd().stop();
    try {
      StoredData.read(installation).requireSameMachines(before);
    } catch (Failure changed) {
      installation.systemd().start();
      throw changed;
    }
  }

  private Host.Result call(Release release, String... arguments) {
    return installation
        .host()
        .run(
            Stream.concat(
                    Stream.of(
                        "env",
                        "JAVA_HOME="
                            + installation
                                .host()
                                .environment()
                                .getOrDefault("JAVA_HOME", System.getProperty("java.home")),
                        release.source().resolve("capi").toString()),
                    Stream.of(arguments))
                .toList());
  }

  private static String message(Host.Result result) {
    return result.output().strip().replaceFirst("(?m)^error: ", "");
  }
}
