package io.clusterapi.clusterctl.command.move;

import io.clusterapi.clusterctl.command.options.PlaneOptions;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.clusterctl.move.Plane;
import io.clusterapi.clusterctl.move.PlaneBackup;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code clusterctl backup}. */
@Command(
    name = "backup",
    sortOptions = false,
    description = {
      "Backs up the whole management plane to an encrypted file.",
      "The backup is a consistent copy of all objects and Secrets. The management plane keeps running, and is not changed."
    })
public final class BackupCommand implements Runnable {
  private final Terminal terminal;

  @Parameters(paramLabel = "FILE", description = "The file to create.")
  private Path file;

  @Mixin private PlaneOptions management;
  @Mixin private ArchiveOptions archive;

  BackupCommand(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public void run() {
    String passphrase = archive.newPassphrase(terminal);
    Plane plane = Plane.at(management.connect(terminal), archive.stepTimeout());
    Path path = terminal.workingDirectory().resolve(file).toAbsolutePath();
    terminal.out().println(PlaneBackup.write(plane, path, passphrase, terminal.clock().instant()));
  }
}
