package io.clusterapi.controlplane.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterapi.archive.ArchiveWriter;
import io.clusterapi.archive.BackupSession;
import io.clusterapi.controlplane.storage.FolderStore;
import io.clusterapi.controlplane.storage.ObjectStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupRepositoryTest {
  /** One for all tests, since deriving its key takes a second. */
  private static final ArchiveWriter WRITER = new ArchiveWriter("correct horse battery");

  @TempDir private Path root;
  private int callsLeft = -1;

  private static final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  @Test
  void retentionKeepsTheNewestAndEveryFileThatIsNotItsOwn() throws IOException {
    add(new BackupRepository(() -> new FolderStore(root), "other"), 0, bytes -> bytes);
    take(1, 2);
    List<String> foreign =
        List.of(
            "notes.txt",
            "mine.capi",
            "mine.capi.sha256",
            "mine.capi.pending",
            "19700101T000000Z.capi",
            "19700101T010000Z.capi.bak");
    for (String name : foreign) {
      Files.createFile(root.resolve("plane-one/" + name));
    }
    take(2, 2);
    take(3, 2);

    assertThat(names()).containsAll(foreign).containsAll(filesOf(2, 3)).hasSize(foreign.size() + 4);
    assertThat(root.resolve("plane-other/19700101T000000Z.capi")).exists();
  }

  @Test
  void aKillAtAnyCallLeavesAGoodBackupAndTheNextRunCleansUp() throws IOException {
    take(0, 1);
    for (int calls = 0; ; calls++) {
      int hour = 2 * calls + 1;
      callsLeft = calls;
      try {
        take(hour, 1);
        assertThat(calls).isGreaterThan(12);
        return;
      } catch (Killed _) {
        assertThat(repository().findLastGood(at(hour))).get().isIn(at(hour - 1), at(hour));
      }
      take(hour + 1, 1);
      assertThat(names()).isEqualTo(filesOf(hour + 1));
    }
  }

  @Test
  void aFileThatIsStoredWronglyIsNotGoodAndDisplacesNothing() throws IOException {
    take(1, 1);
    List<UnaryOperator<byte[]>> damages =
        List.of(
            bytes -> flip(bytes, 200),
            bytes -> flip(bytes, bytes.length / 2),
            bytes -> flip(bytes, bytes.length - 30),
            bytes -> Arrays.copyOf(bytes, bytes.length / 2),
            _ -> new byte[0]);
    for (UnaryOperator<byte[]> damage : damages) {
      assertThatThrownBy(() -> add(repository(), 2, damage)).hasMessageContaining("differs");
      repository().cleanUp();
      assertThat(names()).isEqualTo(filesOf(1));
    }
  }

  @Test
  void aNewLeaderSkipsABackupThatWasDamagedLater() throws IOException {
    take(1, 2);
    take(2, 2);
    Path newest = root.resolve(repository().path(at(2)));
    Files.write(newest, flip(Files.readAllBytes(newest), 200));

    assertThat(repository().findLastGood(at(3))).contains(at(1));
  }

  @Test
  void aBackupFromAWrongClockNeitherCountsNorDisplacesTheNewest() throws IOException {
    take(9_000, 1);
    assertThat(repository().findLastGood(at(1))).isEmpty();
    take(1, 1);
    assertThat(names()).isEqualTo(filesOf(1, 9_000));
  }

  private void take(int hour, int keep) throws IOException {
    BackupRepository repository = repository();
    add(repository, hour, bytes -> bytes);
    repository.cleanUp();
    repository.prune(at(hour), keep);
  }

  private static void add(BackupRepository repository, int hour, UnaryOperator<byte[]> damage)
      throws IOException {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    try (BackupSession session = new BackupSession(new GeneratedPlane(1).source())) {
      session.list(Long.MAX_VALUE);
      session.write(WRITER, file, at(hour));
    }
    repository.add(at(hour), false, WRITER, out -> out.write(damage.apply(file.toByteArray())));
  }

  private BackupRepository repository() {
    ObjectStore store =
        (ObjectStore)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ObjectStore.class},
                (_, method, arguments) -> {
                  if (callsLeft-- == 0) {
                    throw new Killed();
                  }
                  return method.invoke(new FolderStore(root), arguments);
                });
    return new BackupRepository(() -> store, "one");
  }

  private List<String> names() throws IOException {
    return new FolderStore(root).list("plane-one/");
  }

  private static List<String> filesOf(Integer... hours) {
    return Stream.of(hours)
        .map(hour -> BackupFiles.name(at(hour), ".capi"))
        .flatMap(name -> Stream.of(name, name + ".sha256"))
        .toList();
  }

  private static byte[] flip(byte[] bytes, int position) {
    bytes[position] ^= 1;
    return bytes;
  }

  private static Instant at(int hour) {
    return Instant.EPOCH.plus(Duration.ofHours(hour));
  }
}
