package io.clusterapi.controlplane.storage;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Named objects of any size. Callers choose safe names. The messages of failures are fit for
 * tenants: they quote no server's text and no path of this host.
 */
public interface ObjectStore extends AutoCloseable {
  /** Writes an object's bytes. It may close the stream. */
  interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  /** Creates or replaces an object. It appears whole, and only if the content returns. */
  void put(String name, Content content) throws IOException;

  /**
   * @throws NoSuchFileException if there is no such object
   */
  InputStream open(String name) throws IOException;

  /**
   * At most the first {@code length} bytes of an object.
   *
   * @throws NoSuchFileException if there is no such object
   */
  default byte[] readStart(String name, int length) throws IOException {
    try (InputStream object = open(name)) {
      return object.readNBytes(length);
    }
  }

  /** The sorted names of a folder's objects, without the folder. Its name ends in a slash. */
  List<String> list(String folder) throws IOException;

  /** Deletes the object if it exists, and what a killed process left of writing it. */
  void delete(String name) throws IOException;

  /** A URL from which anybody can read the object for a while; empty if the store has none. */
  Optional<URI> presign(String name, Instant signedAt, Duration life);

  @Override
  void close();
}
