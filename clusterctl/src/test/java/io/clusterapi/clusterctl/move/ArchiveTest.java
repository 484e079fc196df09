package io.clusterapi.clusterctl.move;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.archive.ArchiveWriter;
import io.clusterapi.clusterctl.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ArchiveTest {
  @Test
  void anEntryThatExpandsBeyondTheSizeOfTheFileIsNotRead(@TempDir Path directory)
      throws IOException {
    Path file = Archive.file(directory);
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      zip.putNextEntry(new ZipEntry(ArchiveWriter.SALT));
      zip.write(new byte[1 << 20]);
    }
    Archive.KeyDerivation unreached =
        salt -> {
          throw new AssertionError("read " + salt.length + " bytes");
        };

    assertThatThrownBy(() -> Archive.openFile(file, unreached))
        .isInstanceOf(Failure.class)
        .hasMessageContaining("damaged");
  }
}
