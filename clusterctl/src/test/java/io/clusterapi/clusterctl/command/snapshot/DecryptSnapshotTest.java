package io.clusterapi.clusterctl.command.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.certificates.sealed.SealKeys;
import io.clusterapi.certificates.sealed.SealedFile;
import io.clusterapi.clusterctl.command.CommandTest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DecryptSnapshotTest extends CommandTest {
  private static final String KEY = "A".repeat(43) + "=";
  private static final String OTHER_KEY = "Q".repeat(43) + "=";

  private final byte[] content = new byte[200_000];
  private Path stored;
  private Path results;

  @BeforeEach
  void store() throws IOException {
    new Random(1).nextBytes(content);
    stored = folder.resolve("stored.db");
    results = Files.createDirectory(folder.resolve("results"));
    try (OutputStream file = Files.newOutputStream(stored)) {
      SealedFile.write(
          new ByteArrayInputStream(content), "team/web/1.db", SealKeys.parse(KEY), file);
    }
  }

  @Test
  void theResultIsPrivateNeedsNoApiAndReplacesNoFile() throws IOException {
    assertThat(decrypt(OTHER_KEY + "\n" + KEY)).as(err.toString()).isZero();

    assertThat(results.resolve("plain.db")).hasBinaryContent(content);
    assertThat(Files.getPosixFilePermissions(results.resolve("plain.db")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThat(server.requests).isEmpty();
    assertThat(decrypt(KEY)).isEqualTo(1);
    assertThat(err.toString()).contains("Specify a new file");
  }

  @Test
  void aWrongKeyOrACutFileLeavesNothing() throws IOException {
    assertRefused(OTHER_KEY, "not encrypted with any of the configured keys");
    assertRefused("hunter2", "not 32 bytes");
    Files.write(stored, Arrays.copyOf(Files.readAllBytes(stored), 190_000));
    assertRefused(KEY, "truncated");
    Files.delete(stored);
    assertRefused(KEY, "Cannot read stored.db");
  }

  private void assertRefused(String keys, String message) throws IOException {
    assertThat(decrypt(keys)).isEqualTo(1);
    assertThat(err.toString()).contains(message).doesNotContain(keys);
    assertThat(results).isEmptyDirectory();
  }

  private int decrypt(String keys) throws IOException {
    Files.writeString(folder.resolve("keys"), keys);
    return run("snapshot", "decrypt", "stored.db", "--keys=keys", "--output=results/plain.db");
  }
}
