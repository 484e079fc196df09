package io.clusterapi.e2e;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterapi.e2e.stack.DatedJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * {@code ./capi upgrade} on the data that each release stored: clusters in all four clouds. A store
 * has certificates and deadlines, so it is always opened on the day after it was written.
 */
@Tag("ci")
class ReleasedStoreTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  static Stream<StoredRelease> earlier() {
    return Stream.of(StoredRelease.values()).filter(release -> release != StoredRelease.NEWEST);
  }

  static Stream<StoredRelease> earlierWithBackups() {
    return earlier().filter(release -> release.isAtLeast(StoredRelease.V0_4));
  }

  @Test
  void clustersOfTheNewestReleaseLiveOnAndFinishTheirWork() throws Exception {
    play(ReleasedStoreStory.UPGRADE, StoredRelease.NEWEST);
  }

  @Test
  void aBackupOfTheNewestReleaseIsRestored() throws Exception {
    play(ReleasedStoreStory.RESTORE, StoredRelease.NEWEST);
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("earlier")
  void clustersLiveOnAndFinishTheirWork(StoredRelease release) throws Exception {
    play(ReleasedStoreStory.UPGRADE, release);
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("earlierWithBackups")
  void aBackupIsRestored(StoredRelease release) throws Exception {
    play(ReleasedStoreStory.RESTORE, release);
  }

  private void play(ReleasedStoreStory story, StoredRelease release) throws Exception {
    assumeTrue(
        Files.isDirectory(release.directory()),
        "the released store is not at " + release.directory());
    try {
      DatedJvm.run(
          release.storedAt.plus(Duration.ofDays(1)),
          folder.resolve("story.log"),
          ReleasedStoreStory.class,
          story.name(),
          release.name(),
          folder.toString());
    } finally {
      ReleasedStore.stopProcesses(folder);
    }
  }
}
