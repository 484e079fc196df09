package io.clusterapi.controlplane.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.certificates.sealed.SealKeys;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.Credentials;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotArchiveTest {
  private static final SnapshotManifest.Source SOURCE =
      new SnapshotManifest.Source(
          "c",
          "k",
          "v1.35.3",
          "3.6.5",
          7,
          "2026-01-01T00:00:00Z",
          Map.of(CertificatePurpose.CLUSTER_CA, new Credentials("crt", "key")),
          Set.of());

  @TempDir Path root;
  private final byte[] database = new byte[200_000];
  private SealKeys keys;
  private SnapshotArchive archive;

  @BeforeEach
  void open() throws IOException {
    new Random(1).nextBytes(database);
    keys = SealKeys.parse(Base64.getEncoder().encodeToString(new byte[32]));
    archive = new SnapshotArchive(new FolderStore(root), "ann", keys);
  }

  @Test
  void theStoreAloneListsAndReturnsASnapshot() throws IOException {
    write(archive);
    assertThat(archive.ids("shop")).containsExactly("1");
    SnapshotManifest manifest = archive.manifest("shop", "1");
    assertThat(manifest.source()).isEqualTo(SOURCE);
    ByteArrayOutputStream read = new ByteArrayOutputStream();
    archive.read(manifest, read);
    assertThat(read.toByteArray()).isEqualTo(database);
  }

  @Test
  void theLatestIsTheNewestWithoutAnAlarm() throws IOException {
    write(archive);
    SnapshotManifest.Source full =
        new SnapshotManifest.Source(
            "c", "k", "v", "e", 8, SOURCE.takenAt(), Map.of(), Set.of("NOSPACE"));
    archive.write("shop", "2", full, InputStream.nullInputStream());
    assertThat(archive.newestRestorable("shop", archive.ids("shop"))).isEqualTo("1");
  }

  @Test
  void aCutStreamLeavesNothing() throws IOException {
    InputStream closed = InputStream.nullInputStream();
    closed.close();
    assertThatThrownBy(() ->
            archive.write(
                "shop",
                "1",
                SOURCE,
                new SequenceInputStream(new ByteArrayInputStream(database), closed)))
        .isInstanceOf(IOException.class);
    assertThat(root.resolve("ann/shop")).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.db", "1.manifest"})
  void aStoreThatFlipsCutsOrIsFullGivesNoSnapshot(String file) {
    List<Fault> faults =
        List.of(
            (bytes, out) -> {
              bytes[bytes.length / 2] ^= 1;
              out.write(bytes);
            },
            (bytes, out) -> out.write(bytes, 0, bytes.length - 1),
            (bytes, out) -> {
              out.write(bytes, 0, 10);
              throw new IOException("No space left on device");
            });
    for (Fault fault : faults) {
      assertThatThrownBy(() ->
              write(
                  new SnapshotArchive(
                      new FaultyStore(new FolderStore(root), file, fault), "ann", keys)))
          .isInstanceOf(IOException.class);
      assertThat(root.resolve("ann/shop")).isEmptyDirectory();
    }
  }

  @Test
  void aWellSealedFileWithOtherContentIsRefused() throws IOException {
    SnapshotManifest first = write(archive);
    database[0] ^= 1;
    write(archive);
    assertThatThrownBy(() -> archive.verify(first)).hasMessageContaining("SHA-256");
  }

  @Test
  void anotherNamespaceReadsNothingEvenWithTheKeyAndACopy() throws IOException {
    SnapshotManifest manifest = write(archive);
    SnapshotArchive bobs = new SnapshotArchive(new FolderStore(root), "bob", keys);
    assertThat(bobs.ids("shop")).isEmpty();
    Path copy = Files.createDirectories(root.resolve("bob/shop")).resolve("1.db");
    assertThatThrownBy(() -> bobs.delete("shop", "../../ann/shop/1"))
        .isInstanceOf(NoSuchFileException.class);
    assertThatThrownBy(() -> bobs.ids("../ann/shop")).isInstanceOf(NoSuchFileException.class);

    Files.copy(root.resolve("ann/shop/1.db"), copy);
    assertThatThrownBy(() -> bobs.verify(manifest)).hasMessageContaining("another namespace");
    Files.writeString(
        copy, Files.readString(copy, ISO_8859_1).replace(" ann/", " bob/"), ISO_8859_1);
    assertThatThrownBy(() -> bobs.verify(manifest)).hasMessageContaining("damaged");
  }

  @Test
  void aFailureNamesNoPathOfTheHost() throws IOException {
    Files.createFile(root.resolve("ann"));
    assertThatThrownBy(() -> write(archive))
        .hasMessageContaining("cannot write ann/shop/1.db")
        .hasMessageNotContaining(root.toString());
  }

  private SnapshotManifest write(SnapshotArchive target) throws IOException {
    return target.write("shop", "1", SOURCE, new ByteArrayInputStream(database));
  }

  private interface Fault {
    void write(byte[] bytes, OutputStream out) throws IOException;
  }

  private record FaultyStore(ObjectStore store, String file, Fault fault) implements ObjectStore {
    @Override
    public void put(String name, ObjectStore.Content content) throws IOException {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      content.writeTo(bytes);
      store.put(
          name,
          name.endsWith(file) ? out -> fault.write(bytes.toByteArray(), out) : bytes::writeTo);
    }

    @Override
    public InputStream open(String name) throws IOException {
      return store.open(name);
    }

    @Override
    public List<String> list(String folder) throws IOException {
      return store.list(folder);
    }

    @Override
    public void delete(String name) throws IOException {
      store.delete(name);
    }

    @Override
    public Optional<URI> presign(String name, Instant signedAt, Duration life) {
      return Optional.empty();
    }

    @Override
    public void close() {}
  }
}
