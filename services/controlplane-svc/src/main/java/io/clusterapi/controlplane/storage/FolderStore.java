package io.clusterapi.controlplane.storage;

import io.clusterapi.failure.PlainWords;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Objects as files below a folder. */
public final class FolderStore implements ObjectStore {
  private static final String UNFINISHED = ".part";

  private final Path root;

  public FolderStore(Path root) {
    this.root = root;
  }

  @Override
  public void put(String name, Content content) throws IOException {
    Path file = root.resolve(name);
    Path draft = root.resolve(name + UNFINISHED);
    try {
      Files.createDirectories(file.getParent());
      try {
        try (OutputStream out = Files.newOutputStream(draft)) {
          content.writeTo(out);
        }
        sync(draft);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        sync(file.getParent());
      } finally {
        Files.deleteIfExists(draft);
      }
    } catch (FileSystemException e) {
      throw failure("write", name, e);
    }
  }

  @Override
  public InputStream open(String name) throws IOException {
    try {
      return Files.newInputStream(root.resolve(name));
    } catch (NoSuchFileException _) {
      throw new NoSuchFileException(name);
    } catch (FileSystemException e) {
      throw failure("read", name, e);
    }
  }

  @Override
  public List<String> list(String folder) throws IOException {
    try (Stream<Path> files = Files.list(root.resolve(folder))) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    } catch (NoSuchFileException _) {
      return List.of();
    } catch (FileSystemException e) {
      throw failure("list", folder, e);
    }
  }

  @Override
  public void delete(String name) throws IOException {
    try {
      Files.deleteIfExists(root.resolve(name));
      Files.deleteIfExists(root.resolve(name + UNFINISHED));
    } catch (FileSystemException e) {
      throw failure("delete", name, e);
    }
  }

  @Override
  public Optional<URI> presign(String name, Instant signedAt, Duration life) {
    return Optional.empty();
  }

  @Override
  public void close() {}

  private static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path)) {
      channel.force(true);
    }
  }

  private static IOException failure(String act, String name, FileSystemException cause) {
    String reason =
        Objects.requireNonNullElse(
            cause.getReason(),
            PlainWords.known(cause).orElse("the file system rejected the operation"));
    return new IOException("cannot %s %s: %s".formatted(act, name, reason), cause);
  }
}
