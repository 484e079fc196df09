package io.clusterapi.clusterctl.move;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.archive.ArchiveWriter;
import io.clusterapi.archive.InstallationFiles;
import io.clusterapi.model.Owner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The part of a backup that holds a server's files. Each opening derives a key. */
@Tag("ci")
class BackupSummaryTest {
  private static final String PASSPHRASE = "correct horse battery";
  private static final byte[] BINARY = {-1, 0, -128};
  private static final List<String> WARNINGS = new ArrayList<>();

  @TempDir private static Path directory;
  private static Path backup;

  @BeforeAll
  static void backUp() throws IOException {
    List<Path> files =
        List.of(
            Files.writeString(directory.resolve("ca.key"), "the private key"),
            Files.write(directory.resolve("truststore"), BINARY),
            Files.write(directory.resolve("huge"), new byte[3 << 20]),
            Files.createDirectory(directory.resolve("unreadable")),
            directory.resolve("missing"));
    backup = directory.resolve("plane.capi");
    PlaneBackup.write(
        new FakePlane("old", () -> {})
            .put("Cluster", "team/web/web", "{}")
            .put("AWSMachine", "team/web/web-0", "{}")
            .plane(),
        Optional.of(InstallationFiles.read(files, WARNINGS::add)),
        backup,
        PASSPHRASE,
        Instant.EPOCH);
  }

  @Test
  void theFilesAreEncryptedAndComeBackUnchanged() throws IOException {
    BackupSummary summary = BackupSummary.read(backup, PASSPHRASE);

    assertThat(summary.installation().orElseThrow().contents())
        .hasSize(2)
        .containsEntry(directory.resolve("truststore").toString(), BINARY);
    assertThat(summary.services()).contains(Owner.provider("aws"));
    assertThat(Files.readString(backup, ISO_8859_1)).doesNotContain("ca.key", "contents");
    assertThat(WARNINGS).hasSize(2).asString().contains("huge", "unreadable");
  }

  @Test
  void aWrongPassphraseOpensNothing() {
    assertThatThrownBy(() -> BackupSummary.read(backup, "another passphrase"))
        .hasMessageContaining("does not decrypt");
  }

  @Test
  void damageToThePartOrToItsNameIsNoticed() throws IOException {
    String intact = Files.readString(backup, ISO_8859_1);
    int name = intact.lastIndexOf(ArchiveWriter.INSTALLATION);
    int content = intact.indexOf(ArchiveWriter.INSTALLATION) + 60;

    for (int position : List.of(name, content)) {
      byte[] bytes = Files.readAllBytes(backup);
      bytes[position] ^= 1;
      Path damaged = Files.write(directory.resolve("damaged.capi"), bytes);

      assertThatThrownBy(() -> BackupSummary.read(damaged, PASSPHRASE))
          .hasMessageContaining("damaged");
    }
  }
}
