package io.clusterapi.clusterctl.move;

import io.clusterapi.archive.BackupSession;
import io.clusterapi.archive.BackupSource;
import io.clusterapi.archive.InstallationFiles;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.BackupParticipant;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes a backup of a management plane to a file. */
public final class PlaneBackup {
  private PlaneBackup() {}

  /** Writes a new file, and returns a line for the user. */
  public static String write(Plane plane, Path file, String passphrase, Instant now) {
    return write(plane, Optional.empty(), file, passphrase, now);
  }

  /** The same for a command that runs on the management plane's own server. */
  public static String write(
      Plane plane,
      Optional<InstallationFiles> installation,
      Path file,
      String passphrase,
      Instant now) {
    if (Files.exists(file)) {
      throw new Failure(
          file + " already exists. A backup never overwrites a file.", "Specify a new file.");
    }
    Map<Owner, BackupParticipant> services = new LinkedHashMap<>();
    plane.owners().forEach(owner -> services.put(owner, plane.backups(owner)));
    BackupSource source =
        new BackupSource(
            plane.version(),
            plane.identityNamespaces(),
            services,
            owner -> !plane.runs(owner),
            () -> installation);
    try (BackupSession session = new BackupSession(source)) {
      BackupSession.Contents contents = session.list(Long.MAX_VALUE);
      Refusal.ifAny(contents.problems());
      Archive.writeFile(file, passphrase, (writer, out) -> session.write(writer, out, now));
      return "Wrote %s to %s."
          .formatted(MovePlan.amount(contents.clusters(), contents.objects()), file);
    } catch (Refusal refusal) {
      throw refusal.reworded("The backup cannot be taken:", "No file was written.");
    }
  }

  static String amount(MovePlan plan) {
    return new MovePlan(plan.namespaces(), plan.all(), List.of(), List.of()).amount();
  }
}
