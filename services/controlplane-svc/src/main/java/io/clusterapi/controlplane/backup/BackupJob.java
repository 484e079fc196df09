package io.clusterapi.controlplane.backup;

import io.clusterapi.failure.ProductFault;
import io.clusterapi.loop.move.MoveRefused;
import io.clusterapi.model.archive.ArchiveWriter;
import io.clusterapi.model.archive.BackupSession;
import io.clusterapi.model.archive.BackupSource;
import io.clusterapi.model.safety.BackupStatus;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Takes a backup when the last good one is an interval old. The destination is its only record, so
 * a new leader continues the schedule. One thread runs it; any thread may read its status.
 */
final class BackupJob {
  private static final Logger LOG = Logger.getLogger(BackupJob.class);
  private static final Duration FIRST_RETRY = Duration.ofSeconds(15);
  private static final Duration LONGEST_RETRY = Duration.ofMinutes(15);
  private static final Duration WHILE_EMPTY = Duration.ofMinutes(1);

  /** No destination reports a deleted file, so it is listed this often. */
  private static final Duration LIST_EVERY = Duration.ofHours(1);

  /** An entry's heap: its record in the ZIP's directory, and its share of the compressed list. */
  private static final int BYTES_PER_ENTRY = 300;

  private final BackupSettings settings;
  private final BackupRepository.Destination destination;
  private final Plane plane;
  private final Clock clock;
  private final long mostEntries;
  private BackupRepository repository;
  private Optional<Instant> lastGood = Optional.empty();
  private BackupStatus.Phase phase = BackupStatus.Phase.Unread;
  private Instant ranAt = Instant.MIN;
  private Instant runAt = Instant.MIN;
  private Duration retry = FIRST_RETRY;
  private String failure;

  /** Why old files stay. Unlike a failure, it causes no further backup. */
  private String undeleted;

  private volatile BackupStatus status;

  /** The management plane to back up. */
  interface Plane {
    String id();

    BackupSource source();
  }

  /**
   * @param heapBytes the most that a backup may take
   */
  BackupJob(
      BackupSettings settings,
      BackupRepository.Destination destination,
      Plane plane,
      Clock clock,
      long heapBytes) {
    this.settings = settings;
    this.destination = destination;
    this.plane = plane;
    this.clock = clock;
    this.mostEntries = heapBytes / BYTES_PER_ENTRY;
    publish();
  }

  BackupStatus status() {
    return status;
  }

  /** Does no I/O unless something is due, or the clock was set back. */
  void runIfDue() {
    Instant now = clock.instant();
    if (now.isBefore(runAt) && !now.isBefore(ranAt)) {
      return;
    }
    ranAt = now;
    try {
      runAt = run();
      failure = null;
      retry = FIRST_RETRY;
    } catch (IOException e) {
      fail(settings.explain(e));
    } catch (BackupFailure | MoveRefused e) {
      fail(e.getMessage());
    } catch (RuntimeException e) {
      fail(ProductFault.report("back up the management plane", e, LOG::warn));
    }
    publish();
  }

  /** Returns the time of the next run. */
  private Instant run() throws IOException {
    if (repository == null) {
      repository = new BackupRepository(destination, plane.id());
    }
    readLastGood();
    // A lost passphrase shows before the next backup is due.
    String passphrase = settings.passphrase();
    if (lastGood.isEmpty() || !clock.instant().isBefore(lastGood.get().plus(settings.every()))) {
      take(passphrase);
    }
    Instant now = clock.instant();
    return lastGood
        .map(last -> Collections.min(List.of(last.plus(settings.every()), now.plus(LIST_EVERY))))
        .orElse(now.plus(WHILE_EMPTY));
  }

  private void readLastGood() throws IOException {
    lastGood = repository.findLastGood(clock.instant());
    if (phase == BackupStatus.Phase.Unread) {
      phase = BackupStatus.Phase.Active;
    }
    publish();
  }

  private void take(String passphrase) throws IOException {
    Instant takenAt = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    try (BackupSession session = new BackupSession(plane.source())) {
      BackupSession.Contents contents = session.list(mostEntries);
      // A plane that waits for a restore must not offer an empty backup as the newest one.
      if (contents.empty() && contents.entries() <= mostEntries && lastGood.isEmpty()) {
        phase = BackupStatus.Phase.Empty;
        return;
      }
      phase = BackupStatus.Phase.Active;
      check(contents);
      store(session, takenAt, new ArchiveWriter(passphrase));
      lastGood = Optional.of(takenAt);
      LOG.infof(
          "backed up the management plane to %s (clusters: %d, objects: %d)",
          locate(takenAt), contents.clusters(), contents.objects());
    }
    try {
      repository.prune(takenAt, settings.keep());
    } catch (IOException e) {
      noteUndeleted(e);
    }
  }

  private void check(BackupSession.Contents contents) {
    if (contents.entries() > mostEntries) {
      throw new BackupFailure(
          ("the management plane has over %d objects and records, which is too many for the"
                  + " heap of controlplane-svc. Raise its memory limit, or capi.local.heap")
              .formatted(mostEntries));
    }
    if (!contents.problems().isEmpty()) {
      throw new BackupFailure(
          contents.problems().get(0).lines().findFirst().orElseThrow()
              + " Its provider must be running, and must use the same database as the other"
              + " services");
    }
  }

  private void store(BackupSession session, Instant takenAt, ArchiveWriter writer)
      throws IOException {
    cleanUp();
    try {
      repository.add(takenAt, writer, out -> session.write(writer, out, takenAt));
    } finally {
      cleanUp();
    }
  }

  /** A destination that rejects deletions still gets its backups. */
  private void cleanUp() {
    try {
      repository.cleanUp();
      undeleted = null;
    } catch (IOException e) {
      noteUndeleted(e);
    }
  }

  private void noteUndeleted(IOException cause) {
    undeleted = "cannot delete old backups from " + settings.explain(cause);
    LOG.warn(undeleted);
  }

  private void fail(String message) {
    failure = message;
    runAt = clock.instant().plus(retry);
    LOG.warnf(
        "the scheduled backup failed, and is retried in %d s: %s", retry.toSeconds(), message);
    retry = Collections.min(List.of(retry.multipliedBy(2), LONGEST_RETRY, settings.every()));
  }

  private String locate(Instant takenAt) {
    return settings.location() + "/" + repository.path(takenAt);
  }

  private void publish() {
    status =
        new BackupStatus(
            phase,
            settings.every().toSeconds(),
            lastGood.orElse(null),
            lastGood.map(this::locate).orElse(null),
            failure == null ? undeleted : failure);
  }
}
