package io.clusterapi.clusterctl.move;

import io.clusterapi.archive.ArchiveCipher;
import java.nio.file.Path;

/** Gives the fuzz target access to this package. */
public final class ArchiveAccess {
  private ArchiveAccess() {}

  /** Opens an archive, and reads what a move or a restore reads before it contacts a server. */
  public static void open(Path file, ArchiveCipher cipher) {
    Archive archive = Archive.openFile(file, _ -> cipher);
    PlaneBackup.amount(archive.plan());
    archive.plan().lines();
  }
}
