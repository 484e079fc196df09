package io.clusterapi.clusterctl.move;

import io.clusterapi.archive.InstallationFiles;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.MoveEntry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.semver4j.Semver;

/**
 * What a backup says about the management plane that can restore it.
 *
 * @param services those that have objects or records in the backup
 * @param installation empty unless a server installation of release 0.8 or later wrote the backup
 */
public record BackupSummary(
    Path file,
    String id,
    String version,
    Set<Owner> services,
    Optional<InstallationFiles> installation) {

  /** Opens a backup and checks every part of it. */
  public static BackupSummary read(Path file, String passphrase) {
    if (!Files.isRegularFile(file)) {
      throw new Failure("There is no file " + file + ".", "Specify a backup file.");
    }
    Archive archive = Archive.openFile(file, passphrase);
    if (archive.backup().isEmpty()) {
      throw new Failure(
          file + " was written by clusterctl move.", "Use clusterctl move --from-directory.");
    }
    return new BackupSummary(
        file,
        archive.id(),
        archive.version(),
        archive.plan().all().stream().map(MoveEntry::service).collect(Collectors.toSet()),
        archive.installation());
  }

  public boolean isNewerThan(String release) {
    Semver own = Semver.coerce(version);
    Semver other = Semver.coerce(release);
    return own != null && other != null && other.isLowerThan(own);
  }
}
