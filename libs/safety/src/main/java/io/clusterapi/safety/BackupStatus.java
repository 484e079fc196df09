package io.clusterapi.safety;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of the management plane's scheduled backups.
 *
 * @param takenAt of the last good backup; null if none is known
 * @param location its path or {@code s3://} URL; null if none is known
 * @param problem why backups or their retention fail; null if they work
 * @param unsavedKeys the clusters, as namespace/name, whose newest keys no backup has
 * @param sharesDataDisk whether the backups are known to be on the database's file system
 */
public record BackupStatus(
    Phase phase,
    long intervalSeconds,
    Instant takenAt,
    String location,
    String problem,
    List<String> unsavedKeys,
    boolean sharesDataDisk) {
  public static final String API_VERSION = "clusterctl.cluster.x-k8s.io/v1alpha3";

  /** The last segment of the gateway's path, and of its call to controlplane-svc. */
  public static final String RESOURCE = "backupstatus";

  public static final String PATH = "/apis/" + API_VERSION + "/" + RESOURCE;
  public static final BackupStatus DISABLED =
      new BackupStatus(Phase.Disabled, 0, null, null, null, List.of(), false);

  /** The names are those of the JSON. */
  public enum Phase {
    Disabled,
    /** The destination has not been read, so the last backup is unknown. */
    Unread,
    /** The plane has nothing to back up yet. */
    Empty,
    Active
  }

  public BackupStatus {
    unsavedKeys = List.copyOf(unsavedKeys);
  }

  public static BackupStatus unread(String problem) {
    return new BackupStatus(Phase.Unread, 0, null, null, problem, List.of(), false);
  }

  public BackupStatus withUnsavedKeys(List<String> clusters) {
    return new BackupStatus(
        phase, intervalSeconds, takenAt, location, problem, clusters, sharesDataDisk);
  }

  public Optional<Duration> age(Instant now) {
    return Optional.ofNullable(takenAt)
        .map(time -> time.isAfter(now) ? Duration.ZERO : Duration.between(time, now));
  }
}
