package io.clusterapi.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogRotationTest {
  @Test
  void anOpenLogStaysBoundedAndKeepsItsNewestLines(@TempDir Path directory) throws IOException {
    Path small = Files.writeString(directory.resolve("gateway.log"), "started\n");
    Path log = Files.createFile(directory.resolve("kafka.log"));
    Path copy = directory.resolve("kafka.log.1");
    try (Writer process = Files.newBufferedWriter(log, StandardOpenOption.APPEND)) {
      for (int round = 1; round <= 3; round++) {
        process
            .append("x".repeat(round * (int) LogRotation.MAX_BYTES))
            .append("end " + round)
            .flush();

        LogRotation.rotateAll(directory);
        process.append("next").flush();

        assertThat(log).hasContent("next");
        assertThat(Files.size(copy)).isBetween(LogRotation.MAX_BYTES, 2 * LogRotation.MAX_BYTES);
        assertThat(Files.readString(copy).endsWith("end " + round)).isTrue();
      }
    }
    assertThat(small).hasContent("started");
    assertThat(directory.toFile().list()).hasSize(3);
  }
}
