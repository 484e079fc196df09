package io.clusterapi.local;

import static io.clusterapi.local.SnapshotDefaults.FOLDER;
import static io.clusterapi.local.SnapshotDefaults.URL;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotDefaultsTest {
  private Options options;

  @BeforeEach
  void chooseOptions(@TempDir Path project) {
    options = Options.of(project, LocalSettings.read(project, Map.of())).withInfrastructure("aws");
  }

  @Test
  void theAddressOfDownloadsStaysUntilAnotherProgramTakesItsPort() throws IOException {
    String url = SnapshotDefaults.of(options, Map.of()).get(URL);
    assertThat(SnapshotDefaults.of(options, Map.of())).containsEntry(URL, url);

    try (ServerSocket other =
        new ServerSocket(URI.create(url).getPort(), 1, InetAddress.getLoopbackAddress())) {
      assertThat(SnapshotDefaults.of(options, Map.of()).get(URL))
          .doesNotEndWith(":" + other.getLocalPort());
    }
  }

  @Test
  void realNodesGetNoLoopbackAddress() {
    assertThat(SnapshotDefaults.of(options.withInfrastructure("docker"), Map.of()))
        .containsOnlyKeys(FOLDER);
    assertThat(SnapshotDefaults.of(options.withRealClouds(), Map.of())).isEmpty();
  }

  @Test
  void theUsersVariableStaysInForce() {
    assertThat(SnapshotDefaults.of(options, Map.of("CAPI_SNAPSHOTS_FOLDER", "/backups")))
        .containsOnlyKeys(URL);
  }
}
