package io.clusterapi.controlplane.backup;

import static io.clusterapi.controlplane.backup.BackupFiles.ARCHIVE;
import static io.clusterapi.controlplane.backup.BackupFiles.CHECKSUM;
import static io.clusterapi.controlplane.backup.BackupFiles.EXTRA;
import static io.clusterapi.controlplane.backup.BackupFiles.PENDING;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.archive.ArchiveWriter;
import io.clusterapi.controlplane.storage.ObjectStore;
import java.io.IOException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jboss.logging.Logger;

/**
 * The backups of one plane at a destination, with the names of {@link BackupFiles}. Each database
 * has its own directory, so a new plane never deletes the backups that it is to be restored from.
 */
final class BackupRepository {
  private static final Logger LOG = Logger.getLogger(BackupRepository.class);
  private static final int CHECKSUM_LENGTH = 64;

  /** This file names the newest backup, and the revision up to which it has the keys. */
  private static final String REVISION = "revision";

  private static final Pattern REVISION_LINE = Pattern.compile("(\\S+) (\\d{1,18})\n");
  private static final int REVISION_LENGTH = 64;

  private final Destination destination;
  private final String directory;

  /** The backups that this process has read back. */
  private final Set<Instant> checked = new HashSet<>();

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
      return findGood(store, list(store).verified(now), _ -> true);
    }
  }

  Optional<Instant> findLastScheduled(Instant now) throws IOException {
    try (ObjectStore store = destination.open()) {
      BackupFiles files = list(store);
      return findGood(store, files.verified(now), time -> !files.has(time, EXTRA));
    }
  }

  private Optional<Instant> findGood(
      ObjectStore store, List<Instant> verified, Predicate<Instant> wanted) throws IOException {
    checked.retainAll(verified);
    for (Instant takenAt : verified) {
      if (wanted.test(takenAt) && (checked.contains(takenAt) || isIntact(store, takenAt))) {
        checked.add(takenAt);
        return Optional.of(takenAt);
      }
    }
    return Optional.empty();
  }

  /** 0 for an earlier backup than the newest, and for one of release 0.7. */
  long readRevision(Instant takenAt) throws IOException {
    try (ObjectStore store = destination.open()) {
      if (!list(store).names().contains(REVISION)) {
        return 0;
      }
      Matcher line =
          REVISION_LINE.matcher(
              new String(store.readStart(directory + REVISION, REVISION_LENGTH), UTF_8));
      return line.matches() && line.group(1).equals(BackupFiles.name(takenAt, ARCHIVE))
          ? Long.parseLong(line.group(2))
          : 0;
    }
  }

  /** Spares the next leader an extra backup, so a failure is only logged. */
  void writeRevision(Instant takenAt, long revision) {
    String line = BackupFiles.name(takenAt, ARCHIVE) + " " + revision + "\n";
    try (ObjectStore store = destination.open()) {
      store.put(directory + REVISION, out -> out.write(line.getBytes(UTF_8)));
    } catch (IOException e) {
      LOG.warnf("cannot write %s%s: %s", directory, REVISION, e.getMessage());
    }
  }

  /** Stores a backup and reads it back. Whatever the outcome, {@link #cleanUp} must follow. */
  void add(Instant takenAt, boolean extra, ArchiveWriter writer, ObjectStore.Content content)
      throws IOException {
    try (ObjectStore store = destination.open()) {
      if (list(store).has(takenAt, ARCHIVE)) {
        throw new IOException(
            path(takenAt) + " already exists, and a backup never overwrites a file");
      }
      store.put(path(takenAt, PENDING), _ -> {});
      if (extra) {
        store.put(path(takenAt, EXTRA), _ -> {});
      }
      store.put(path(takenAt), content);
      // The format of sha256sum.
      String line =
          writer.verify(store.open(path(takenAt)))
              + "  "
              + BackupFiles.name(takenAt, ARCHIVE)
              + "\n";
      store.put(path(takenAt, CHECKSUM), out -> out.write(line.getBytes(UTF_8)));
      checked.add(takenAt);
    }
  }

  /** Deletes old backups. Call it only after a new one was verified. */
  void prune(Instant justTaken, int keep) throws IOException {
    try (ObjectStore store = destination.open()) {
      for (Instant expired : list(store).expired(justTaken, keep)) {
        store.put(path(expired, PENDING), _ -> {});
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
    for (String suffix : List.of(CHECKSUM, ARCHIVE, EXTRA, PENDING)) {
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
