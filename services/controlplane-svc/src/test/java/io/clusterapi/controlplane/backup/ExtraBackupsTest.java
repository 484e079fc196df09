package io.clusterapi.controlplane.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.loop.move.MoveRefused;
import io.clusterapi.planning.ManualClock;
import io.clusterapi.safety.BackupStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExtraBackupsTest {
  private static final Instant START = Instant.parse("2027-01-04T09:00:00Z");
  private static final Duration TICK = Duration.ofSeconds(5);

  private final ManualClock clock = new ManualClock(START);
  private final GeneratedPlane plane = new GeneratedPlane(1);
  private final TestKeys keys = new TestKeys();
  private BackupJob job;
  @TempDir private Path root;

  @BeforeEach
  void takeTheScheduledBackup() throws IOException {
    Files.writeString(root.resolve("passphrase"), "correct horse battery\n");
    job = newLeader();
    job.runIfDue();
    run(600);
  }

  @Test
  void newKeysAreSavedWithoutMovingTheScheduleOrDisplacingItsBackups() throws IOException {
    keys.putSecret("shop", "shop-ca", clock.instant());
    assertThat(job.status().unsavedKeys()).containsExactly("fleet/shop");
    assertThat(run(5).unsavedKeys()).isEmpty();
    keys.putSecret("shop", "rotation-owner", clock.instant());
    assertThat(run(60).unsavedKeys()).isEmpty();
    assertThat(backups()).containsExactly("20270104T090000Z.capi", "20270104T091035Z.capi");

    job = newLeader();
    run(6 * 3_600);
    assertThat(backups()).containsExactly("20270104T150000Z.capi");
    assertThat(root.resolve("backups/plane-one").toFile().list()).hasSize(3);
    assertThat(plane.attempts).isEqualTo(4);
  }

  @Test
  void onlyTheFirstKubeconfigAndTheInitializationCount() {
    keys.putSecret("shop", "shop-md-0-abcde", clock.instant());
    keys.putSecret("old", "old-kubeconfig", START.minusSeconds(60));
    keys.putControlPlane("old", "True", START.minusSeconds(60));
    keys.putControlPlane("shop", "False", clock.instant());
    assertThat(run(120).takenAt()).isEqualTo(START);

    keys.putSecret("eks", "eks-kubeconfig", clock.instant());
    keys.putControlPlane("shop", "True", clock.instant());
    assertThat(job.status().unsavedKeys()).containsExactly("fleet/eks", "fleet/shop");
    assertThat(run(120).unsavedKeys()).isEmpty();
  }

  @Test
  void keysThatChangeDuringASlowBackupAreSavedWithinTwoMinutes() {
    keys.putSecret("shop", "shop-ca", START);
    Instant changedAt = clock.instant().plus(TICK);
    plane.duringBackup =
        () -> {
          if (plane.attempts == 2) {
            keys.putSecret("shop", "shop-ca", START);
          }
          clock.advance(Duration.ofSeconds(35));
        };
    assertThat(run(5).unsavedKeys()).containsExactly("fleet/shop");
    while (!job.status().unsavedKeys().isEmpty() && plane.attempts < 5) {
      run(5);
    }
    assertThat(plane.attempts).isEqualTo(3);
    assertThat(clock.instant()).isBefore(changedAt.plusSeconds(120));
  }

  @Test
  void aNewLeaderSavesWhatTheLastOneDidNot() throws IOException {
    keys.putSecret("shop", "shop-sa", START);
    job = newLeader();
    Path extra = Path.of(run(5).location());
    assertThat(plane.attempts).isEqualTo(2);

    Files.delete(extra);
    assertThat(run(3_600).takenAt()).as("after the loss of the file").isAfter(START);
    assertThat(plane.attempts).isEqualTo(3);
  }

  @Test
  void aMoveIsNoFailureAndABrokenDestinationKeepsItsBackoff() {
    keys.putSecret("shop", "shop-etcd", clock.instant());
    plane.duringBackup =
        () -> {
          throw new MoveRefused("a move is in progress");
        };
    assertThat(run(600).problem()).isNull();

    plane.attempts = 0;
    plane.duringBackup =
        () -> {
          throw new BackupFailure("a service is down");
        };
    BackupStatus failing = run(600);
    assertThat(failing.problem()).isEqualTo("a service is down");
    assertThat(failing.unsavedKeys()).containsExactly("fleet/shop");
    assertThat(plane.attempts).isEqualTo(6);
  }

  @Test
  void aDirectoryOnTheDatabasesFileSystemIsRecognized() {
    BackupSettings plain = settings();
    assertThat(job.status().sharesDataDisk()).isFalse();
    assertThat(withData(plain, root).sharesDataDisk()).isTrue();
    assertThat(withData(plain, Path.of("/dev")).sharesDataDisk()).isFalse();
  }

  private static BackupSettings withData(BackupSettings plain, Path data) {
    return new BackupSettings(
        plain.every(),
        plain.keep(),
        plain.passphraseFile(),
        plain.directory(),
        plain.bucket(),
        Optional.of(data));
  }

  private BackupStatus run(int seconds) {
    for (Instant end = clock.instant().plusSeconds(seconds); clock.instant().isBefore(end); ) {
      clock.advance(TICK);
      job.runIfDue();
    }
    return job.status();
  }

  private List<String> backups() throws IOException {
    try (Stream<Path> files = Files.list(root.resolve("backups/plane-one"))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(".capi"))
          .sorted()
          .toList();
    }
  }

  private BackupJob newLeader() {
    BackupSettings settings = settings();
    return new BackupJob(
        settings, new BackupDestination(settings, null), plane, keys, clock, 1 << 20);
  }

  private BackupSettings settings() {
    return BackupSettingsTest.read(
            "keep=1 directory=%1$s/backups passphrase-file=%1$s/passphrase".formatted(root))
        .orElseThrow();
  }
}
