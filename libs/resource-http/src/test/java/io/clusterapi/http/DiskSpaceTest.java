package io.clusterapi.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskSpaceTest {
  private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();

  @Test
  void lessSpaceThanTheLimitIsATroubleThatNamesNoPath(@TempDir Path directory) {
    Optional<String> watched = Optional.of(directory.toString());

    assertThat(new DiskSpace(watched, 1, metrics).trouble()).isEmpty();
    assertThat(new DiskSpace(Optional.empty(), Long.MAX_VALUE, metrics).trouble()).isEmpty();
    assertThat(new DiskSpace(watched, Long.MAX_VALUE, metrics).trouble().orElseThrow().text())
        .contains("MB free", "Free some space")
        .doesNotContain(directory.toString());
    assertThat(metrics.get("capi.disk.free.bytes").gauge().value()).isPositive();
    assertThatThrownBy(() -> new DiskSpace(Optional.of(directory + "/typo"), 1, metrics))
        .hasMessageContaining("capi.disk.directory is");
  }
}
