package io.clusterapi.controlplane.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.planning.ManualClock;
import io.clusterapi.safety.BackupStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupJobTest {
  private final ManualClock clock = new ManualClock(Instant.parse("2027-01-04T09:00:00Z"));
  private final GeneratedPlane plane = new GeneratedPlane(1);

  @TempDir private Path root;

  @BeforeEach
  void writePassphrase() throws IOException {
    Files.writeString(root.resolve("passphrase"), "correct horse battery\n");
  }

  @Test
  void aNewLeaderContinuesTheScheduleAndADeletedBackupIsReplaced() throws IOException {
    BackupStatus first = run(job(1 << 20), 0);
    assertThat(first.location()).endsWith("/backups/plane-one/20270104T090000Z.capi");

    BackupJob next = job(1 << 20);
    assertThat(run(next, 359)).isEqualTo(first);
    BackupStatus second = run(next, 1);
    assertThat(second.takenAt()).isEqualTo(clock.instant());
    assertThat(Path.of(first.location())).doesNotExist();

    Files.delete(Path.of(second.location()));
    assertThat(run(next, 60).takenAt()).isEqualTo(clock.instant());
    assertThat(plane.attempts).isEqualTo(3);
    assertThat(plane.openMoments).isZero();
  }

  @Test
  void anEmptyPlaneWritesNothing() {
    plane.clusters = 0;
    assertThat(run(job(1 << 20), 0).phase()).isEqualTo(BackupStatus.Phase.Empty);
    assertThat(root.resolve("backups")).isEmptyDirectory();
  }

  @Test
  void aPlaneThatIsTooLargeForTheHeapFailsAndIsRetriedLessAndLessOften() {
    plane.clusters = 10;
    BackupJob job = job(30_000);
    for (int minute = 0; minute < 60; minute++) {
      assertThat(run(job, 1).problem()).contains("over 100 objects", "capi.local.heap");
    }
    assertThat(plane.attempts).isEqualTo(9);
    assertThat(plane.openMoments).isZero();
  }

  @Test
  void anUnusableFileIsReportedWithItsSetting() throws IOException {
    BackupJob job = job(1 << 20);
    Files.writeString(root.resolve("backups"), "");
    assertThat(run(job, 0).problem()).contains("capi.backup.directory");
    Files.delete(root.resolve("backups"));
    Files.writeString(root.resolve("passphrase"), "hunter2");
    assertThat(run(job, 15).problem())
        .contains("capi.backup.passphrase-file", "at least 12")
        .doesNotContain("hunter2");
  }

  /** The file has about 300 MB, and its index alone would not fit twice into this heap. */
  @Test
  @Tag("ci")
  void fiveThousandClustersInOneNamespaceFitASmallHeap() throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx80m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                GeneratedPlane.class.getName(),
                settings(),
                "5000")
            .redirectErrorStream(true)
            .start();
    try {
      assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
          .contains("clusters: 5000, objects: 200000", "problem=null");
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  private BackupStatus run(BackupJob job, int minutesLater) {
    clock.advance(Duration.ofMinutes(minutesLater));
    job.runIfDue();
    return job.status();
  }

  private BackupJob job(long heapBytes) {
    BackupSettings settings = BackupSettingsTest.read(settings()).orElseThrow();
    return new BackupJob(
        settings, new BackupDestination(settings, null), plane, new TestKeys(), clock, heapBytes);
  }

  private String settings() {
    return "keep=1 directory=%1$s/backups passphrase-file=%1$s/passphrase".formatted(root);
  }
}
