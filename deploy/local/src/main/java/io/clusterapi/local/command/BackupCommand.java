package io.clusterapi.local.command;

import static io.clusterapi.archive.ArchiveCipher.SHORTEST_PASSPHRASE;

import io.clusterapi.archive.InstallationFiles;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.move.Plane;
import io.clusterapi.clusterctl.move.PlaneBackup;
import io.clusterapi.local.install.Installation;
import io.clusterapi.local.server.ServerFiles;
import io.clusterapi.local.terminal.SecretInput;
import io.clusterapi.local.terminal.Terminal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "backup",
    description = "Writes a backup of this server's installation, with its settings and keys.",
    footer = "Run this command as root. To restore the backup, use capi install --restore.",
    mixinStandardHelpOptions = true)
final class BackupCommand implements Runnable {
  private static final Duration STEP_TIMEOUT = Duration.ofMinutes(5);

  @ParentCommand private Capi capi;

  @Parameters(paramLabel = "FILE", description = "The file to create.")
  private Path file;

  @Option(
      names = "--passphrase-file",
      paramLabel = "FILE",
      description =
          "File that contains the passphrase. Default: the passphrase of the scheduled backups.")
  private Path passphraseFile;

  @Override
  public void run() {
    Installation installation =
        capi.installation()
            .orElseThrow(() ->
                new Failure(
                    "This command works only on a server that was set up with capi install.",
                    "For another management plane, use clusterctl backup."));
    installation.requireRoot();
    String scheduled =
        installation.options().serviceSettings().getOrDefault("capi.backup.passphrase-file", "");
    String passphrase =
        SecretInput.readPassphrase(
            passphraseFile != null || scheduled.isBlank() ? passphraseFile : Path.of(scheduled));
    if (passphrase.length() < SHORTEST_PASSPHRASE) {
      throw new Failure(
          "A backup needs a passphrase of at least %d characters.".formatted(SHORTEST_PASSPHRASE),
          "Set --passphrase-file to a file that contains a longer passphrase.");
    }
    InstallationFiles files =
        new ServerFiles(installation).readForBackup(text -> Terminal.error("warning: " + text));
    Plane plane = Plane.at(ManagementApi.connect(capi), STEP_TIMEOUT);
    capi.terminal()
        .line(
            PlaneBackup.write(
                plane, Optional.of(files), file.toAbsolutePath(), passphrase, Instant.now()));
  }
}
