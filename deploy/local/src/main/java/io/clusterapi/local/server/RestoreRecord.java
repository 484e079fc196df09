package io.clusterapi.local.server;

import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.move.BackupSummary;
import io.clusterapi.local.install.Installation;
import io.clusterapi.local.settings.SettingsFile;
import io.clusterapi.local.terminal.ShellWord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Says which backup this server is restoring, or has restored. */
public record RestoreRecord(Installation installation) {
  private static final String ID = "id";
  private static final String FILE = "file";
  private static final String DATABASE = "database";
  private static final String DRILL = "drill";
  private static final String ERASE = "sudo capi uninstall --purge --force";

  /** Whether a restore has begun, and has not finished. */
  public boolean isOpen() {
    return Files.exists(open());
  }

  /** Tells the operator of an open restore. It never advises turning a drill into a restore. */
  public Optional<Failure> findUnfinished() {
    if (read(open(), DRILL).equals(Optional.of("true"))) {
      return Optional.of(
          new Failure(
              "This server is used for a recovery drill, and manages no cluster.",
              "When the drill is over, erase this server's data: " + ERASE));
    }
    return read(open(), FILE)
        .map(file ->
            new Failure(
                "The restore of this server has not finished, so other hosts cannot reach its API.",
                ("Repeat: sudo capi install --restore %s --passphrase-file FILE\n"
                        + "To start over, copy your backups elsewhere, and run: %s")
                    .formatted(ShellWord.of(file), ERASE)));
  }

  boolean isOpenFor(BackupSummary backup) {
    return read(open(), ID).equals(Optional.of(backup.id()));
  }

  /** Whether the open restore has found this database empty. */
  boolean isOpenOn(String databaseUrl) {
    return read(open(), DATABASE).equals(Optional.of(databaseUrl));
  }

  boolean hasFinished(BackupSummary backup) {
    return !isOpen() && read(finished(), ID).equals(Optional.of(backup.id()));
  }

  void begin(BackupSummary backup, String databaseUrl, boolean drill) {
    SettingsFile record =
        new SettingsFile(open(), "")
            .with(ID, backup.id())
            .with(FILE, backup.file().toString())
            .with(DATABASE, databaseUrl)
            .with(DRILL, Boolean.toString(drill));
    installation.files().write(open(), record.text(), "rw-r-----");
    installation.files().sync(open());
  }

  void finish() {
    installation.files().write(finished(), SettingsFile.read(open()).text(), "rw-r-----");
    installation.files().delete(open());
    installation.files().sync(finished());
  }

  private static Optional<String> read(Path record, String key) {
    return Optional.ofNullable(SettingsFile.read(record).values().get(key));
  }

  private Path open() {
    return installation.layout().restoring();
  }

  private Path finished() {
    return installation.layout().applied().resolve("restored");
  }
}
