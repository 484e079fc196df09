package io.clusterapi.clusterctl;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file that appears whole or not at all, that only its owner reads, and that replaces none. */
public final class DraftFile implements AutoCloseable {
  private final Path file;
  private final Path draft;

  public DraftFile(Path file) throws IOException {
    this.file = file.toAbsolutePath();
    this.draft =
        Files.createTempFile(
            Files.createDirectories(this.file.getParent()), "clusterctl", ".draft");
  }

  /** The file to write. */
  public Path path() {
    return draft;
  }

  /**
   * Gives the draft its name.
   *
   * @throws FileAlreadyExistsException if something has that name
   */
  public void publish() throws IOException {
    sync(draft);
    Files.move(draft, file);
    sync(file.getParent());
  }

  private static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }

  @Override
  public void close() throws IOException {
    Files.deleteIfExists(draft);
  }
}
