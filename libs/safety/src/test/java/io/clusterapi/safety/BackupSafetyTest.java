package io.clusterapi.safety;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BackupSafetyTest {
  private static final Instant TAKEN = Instant.parse("2027-01-04T08:00:00Z");

  private final TestFleet fleet = new TestFleet();

  @Test
  void aClusterThatIsYoungerThanTheBackupIsNamedAndChangesNoVerdict() {
    fleet.put("Cluster/shop", "metadata: {creationTimestamp: '2027-01-04T08:30:00Z'}");

    SafetyReport report = report(status(List.of(), false));

    assertThat(report.planeBackup().missingClusters()).containsExactly("retail/shop");
    assertThat(report.planeBackup().warnings()).singleElement().asString().contains("retail/shop");
    assertThat(report.verdict()).isEqualTo(Verdict.Safe);
    assertThat(report.summary()).endsWith("Check the management plane's backup.");
  }

  @Test
  void anOlderClusterIsNamedOnlyWhileItsKeysAreUnsaved() {
    fleet.put("Cluster/shop", "metadata: {creationTimestamp: '2027-01-01T00:00:00Z'}");

    assertThat(report(status(List.of("other/shop"), false)).planeBackup().warnings()).isEmpty();
    assertThat(report(status(List.of("retail/shop"), false)).planeBackup().missingClusters())
        .containsExactly("retail/shop");
  }

  @Test
  void backupsOnTheDatabasesDiskGetAWarning() {
    assertThat(report(status(List.of(), true)).planeBackup().warnings())
        .singleElement()
        .asString()
        .contains("same disk", "capi.backup.directory");
  }

  private SafetyReport report(BackupStatus status) {
    return fleet.report().withBackup(status, Optional.of(Duration.ofHours(12)));
  }

  private static BackupStatus status(List<String> unsaved, boolean sharesDisk) {
    return new BackupStatus(
        BackupStatus.Phase.Active, 21_600, TAKEN, null, null, unsaved, sharesDisk);
  }
}
