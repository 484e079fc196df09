package io.clusterapi.local.install;

import io.clusterapi.local.ServiceNetwork;
import io.clusterapi.local.settings.SettingsFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Removes an installation. It can be repeated. */
public record Uninstaller(Installation installation) {
  /** The directories that only a purge deletes. */
  public List<Path> data() {
    InstallLayout layout = installation.layout();
    return mayShareBackups()
        ? List.of(layout.state().root(), layout.configuration())
        : List.of(layout.state().root(), layout.backups(), layout.configuration());
  }

  /** One of several servers, or one that restores another, may have mounted their backups. */
  private boolean mayShareBackups() {
    InstallLayout layout = installation.layout();
    String address =
        SettingsFile.read(layout.appliedSettings())
            .values()
            .getOrDefault(ServiceNetwork.ADDRESS, "");
    return (!address.isBlank() || Files.exists(layout.restoring()))
        && !mountPoint(layout.backups()).equals(mountPoint(layout.state().root().getParent()));
  }

  private String mountPoint(Path path) {
    return installation
        .host()
        .run("findmnt", "--noheadings", "--output=TARGET", "--target", path.toString())
        .output();
  }

  /** Whether an installation, or what an earlier command kept of one, is on the server. */
  public boolean findsAnything() {
    return installation.exists() || Files.isDirectory(installation.layout().applied());
  }

  /** The programs go last, since this command may be one of them. */
  public void remove(boolean purge) {
    InstallLayout layout = installation.layout();
    SystemFiles files = installation.files();
    installation.systemd().remove();
    if (purge) {
      for (Path directory : data()) {
        SystemFiles.list(directory).forEach(files::delete);
        // A mount point stays.
        installation.host().run("rmdir", directory.toString());
      }
    }
    for (String command : Installer.COMMANDS) {
      Path link = layout.root().resolve("usr/local/bin").resolve(command);
      if (SystemFiles.resolve(link).startsWith(SystemFiles.resolve(layout.releases()))) {
        files.delete(link);
      }
    }
    files.delete(layout.current());
    files.delete(layout.releases());
    installation.host().run("rmdir", layout.releases().getParent().toString());
  }
}
