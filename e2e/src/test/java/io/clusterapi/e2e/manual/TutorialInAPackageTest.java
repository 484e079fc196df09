package io.clusterapi.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.e2e.compatibility.LastRelease;
import io.clusterapi.e2e.stack.Commands;
import io.clusterapi.e2e.stack.Settings;
import io.clusterapi.e2e.stack.WorkloadCluster;
import io.clusterapi.local.Component;
import io.clusterapi.local.distribution.Distribution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The tutorial with the real {@code ./capi}, clusterctl, kubectl and curl. Before its last part
 * come the procedures whose commands the simulation only imitates otherwise.
 */
@Tag("long")
class TutorialInAPackageTest {
  private final int offset = Settings.freePortOffset();
  private final Map<String, String> environment =
      Map.of(
          "CAPI_LOCAL_PORT_OFFSET",
          Integer.toString(offset),
          "JAVA_HOME",
          System.getProperty("java.home"));

  private Path unpacked;
  private Reader reader;

  @BeforeEach
  void unpack(@TempDir Path folder) throws IOException {
    assumeTrue(WorkloadCluster.kubectl().isPresent(), "kubectl is not installed");
    // PostgreSQL runs as another user if this one is root.
    assertThat(folder.toFile().setExecutable(true, false)).isTrue();
    Path archive =
        new Distribution(Settings.root(), Clusterctl.version())
            .write(folder, Files.writeString(folder.resolve("bom.json"), "{}"));
    Commands.run(new ProcessBuilder("tar", "-xzf", archive.toString()).directory(folder.toFile()));
    unpacked = folder.resolve("capi-" + Clusterctl.version());
    reader = new Reader(new Bash(unpacked, environment, Map.of()));
  }

  @AfterEach
  void stop() throws IOException {
    if (reader != null) {
      reader.close();
      ProcessBuilder down = new ProcessBuilder("./capi", "down").directory(unpacked.toFile());
      down.environment().putAll(environment);
      Commands.run(down);
    }
  }

  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void theTutorialAndTheChangesOfKeysWorkWithTheRealPrograms() throws Exception {
    Page tutorial = Page.read("tutorial.md");
    List<Step> end = tutorial.steps("Clean up");
    int port = Component.CONTROL_PLANE.defaultPort();

    reader.follow(tutorial.steps().stream().filter(step -> !end.contains(step)).toList());
    reader.follow("snapshots.md", "Change the store's key");
    // The tutorial's policy would hold the rotation until somebody approves it.
    reader.type("kubectl delete rolloutpolicy fleet");
    reader.follow("rotation.md", "Rotate the keys");
    reader.with(":" + port, ":" + (port + offset));
    reader.follow("plane-keys.md", "The Secret encryption key");
    reader.follow("plane-keys.md", "The internal token");
    reader.take(end.get(0));

    assertThat(reader.type("./capi ledger --live")).isEqualTo("empty\n");
    reader.take(end.get(1));
  }

  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void theLastReleasesTutorialWorksWithItsOwnClusterctl() throws Exception {
    Path program = LastRelease.build().resolve("clusterctl");
    Files.move(unpacked.resolve("examples"), unpacked.resolve("current-examples"));
    Files.createSymbolicLink(unpacked.resolve("examples"), LastRelease.EXAMPLES);

    reader.with("$PWD/clusterctl", program.toString());
    reader.follow(Page.read(LastRelease.TUTORIAL).steps());

    assertThat(reader.type("command -v clusterctl")).startsWith(program.toString());
  }
}
