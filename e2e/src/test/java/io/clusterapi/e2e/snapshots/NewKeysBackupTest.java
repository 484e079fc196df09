package io.clusterapi.e2e.snapshots;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.e2e.stack.Simulated;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A cluster that is hours younger than the next scheduled backup survives the loss of its plane.
 */
@Tag("ci")
@Simulated
class NewKeysBackupTest {
  @TempDir private Path folder;

  @Test
  void aPlaneThatIsLostTwoMinutesAfterAClusterWasCreatedRestoresIt() throws Exception {
    Path passphrase = Files.writeString(folder.resolve("passphrase"), "correct horse battery\n");
    Map<String, String> settings =
        Map.of(
            "capi.backup.directory",
            folder.resolve("backups").toString(),
            "capi.backup.passphrase-file",
            passphrase.toString(),
            "capi.backup.keep",
            "1");
    Path state = Path.of("target", "new-keys-" + ProcessHandle.current().pid());
    try (Stack lost =
        Stack.start(
            state, List.of("aws"), Map.of(), options -> options.withServiceSettings(settings))) {
      BackupDrill old = new BackupDrill(lost);
      new TestCluster(lost, "default", "older").apply(1, 0).awaitReady(1, 0);
      Path scheduled = Path.of(old.awaitStatus(status -> status.takenAt() != null).location());
      Thread.sleep(Duration.ofMinutes(10).toMillis());

      old.shop().apply(1, 1);
      assertThat(old.clusterctl(4, "get safety"))
          .contains(
              "No backup contains these clusters with their current credentials: default/shop.");
      old.shop().awaitReady(1, 1);
      Thread.sleep(Duration.ofMinutes(2).toMillis());

      assertThat(old.clusterctl(4, "get safety")).doesNotContain("No backup contains");
      assertThat(scheduled.getParent().toFile().list())
          .as("the scheduled backup and the newest extra one")
          .filteredOn(name -> name.endsWith(".capi"))
          .hasSize(2);
      Path file = Path.of(old.status().location());
      List<String> machines = old.machines();
      old.destroy();
      try (Stack fresh = lost.secondPlane()) {
        new BackupDrill(fresh).restore(0, file, passphrase, machines);
      }
    }
  }
}
