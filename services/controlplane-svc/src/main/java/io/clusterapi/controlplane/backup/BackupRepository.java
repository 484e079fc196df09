package io.clusterapi.controlplane.backup;

import static io.clusterapi.controlplane.backup.BackupFiles.ARCHIVE;
import static io.clusterapi.controlplane.backup.BackupFiles.CHECKSUM;
import static io.clusterapi.controlplane.backup.BackupFiles.PENDING;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.controlplane.storage.ObjectStore;
import io.clusterapi.model.archive.ArchiveWriter;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jboss.logging.Logger;

/**
 * The backups of one plane at a destination, with the names of {@link BackupFiles}. Each database
 * has its own directory, so a new plane never deletes the backups that it is to be restored from.
 */
final class BackupRepository {
  private static final Logger LOG = Logger.getLogger(BackupRepository.class);
  private static final int CHECKSUM_LENGTH = 64;

  private final Destination destination;
  private final String directory;

  /** The newest backup that this process has read back. Null before the first. */
  private Instant checked;

  interface Destination {
    ObjectStore open() throws IOException;
  }

  BackupRepository(Destination destination, String planeId) {
    this.destination = destination;
    this.directory = "plane-" + planeId + "/";
  }

  String path(Instant takenAt) {
    return path(takenAt, ARCHIVE);
  }

  /** The newest backup that matches its checksum. A process reads a good file only once. */
  Optional<Instant> findLastGood(Instant now) throws IOException {
    try (ObjectStore store = destination.open()) {
      for (Instant takenAt : list(store).verified(now)) {
        if (takenAt.equals(checked) || isIntact(store, takenAt)) {
          checked = takenAt;
          return Optional.of(takenAt);
        }
      }
      return Optional.empty();
    }
  }

  /** Stores a backup and reads it back. Whatever the outcome, {@link #cleanUp} must follow. */
  void add(Instant takenAt, ArchiveWriter writer, ObjectStore.Content content) throws IOException {
    try (ObjectStore store = destination.open()) {
      if (list(store).has(takenAt, ARCHIVE)) {
        throw new IOException(path(takenAt) + " exists, and a backup never replaces a file");
      }
      store.put(path(takenAt, PENDING), out -> {});
      store.put(path(takenAt), content);
      // The format of sha256sum.
      String line =
          writer.verify(store.open(path(takenAt)))
              + "  "
              + BackupFiles.name(takenAt, ARCHIVE)
              + "\n";
      store.put(path(takenAt, CHECKSUM), out -> out.write(line.getBytes(UTF_8)));
      checked = takenAt;
    }
  }

  /** Deletes old backups. Call it only after a new one was verified. */
  void prune(Instant justTaken, int keep) throws IOException {
    try (ObjectStore store = destination.open()) {
      for (Instant expired : list(store).expired(justTaken, keep)) {
        store.put(path(expired, PENDING), out -> {});
        delete(store, expired);
      }
    }
  }

  /** Deletes what failed or killed attempts have left, including unfinished uploads. */
  void cleanUp() throws IOException {
    try (ObjectStore store = destination.open()) {
      BackupFiles files = list(store);
      for (Instant pending : files.pending()) {
        if (files.has(pending, CHECKSUM)) {
          store.delete(path(pending, PENDING));
        } else {
          delete(store, pending);
        }
      }
    }
  }

  private void delete(ObjectStore store, Instant takenAt) throws IOException {
    for (String suffix : List.of(CHECKSUM, ARCHIVE, PENDING)) {
      store.delete(path(takenAt, suffix));
    }
  }

  private boolean isIntact(ObjectStore store, Instant takenAt) throws IOException {
    String recorded = new String(store.readStart(path(takenAt, CHECKSUM), CHECKSUM_LENGTH), UTF_8);
    boolean intact = ArchiveWriter.checksum(store.open(path(takenAt))).equals(recorded);
    if (!intact) {
      LOG.warnf("the backup %s does not match its checksum, so it is ignored", path(takenAt));
    }
    return intact;
  }

  private BackupFiles list(ObjectStore store) throws IOException {
    return new BackupFiles(Set.copyOf(store.list(directory)));
  }

  private String path(Instant takenAt, String suffix) {
    return directory + BackupFiles.name(takenAt, suffix);
  }
}
