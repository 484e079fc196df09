package io.clusterapi.workload.api;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;

/**
 * A trust store without entries. fabric8 adds a kubeconfig's authority to the given store, by
 * default to Java's. Then some 140 public authorities could vouch for a workload cluster, and each
 * connection would spend 20 ms and 0.2 MB on them. client-go trusts only the named authority.
 */
final class EmptyTrustStore {
  private static Path file;

  private EmptyTrustStore() {}

  /**
   * The path of the store, since fabric8 accepts only a path. The file is written again if the
   * temporary folder was cleared, which happens to processes that run for weeks.
   */
  static synchronized String file() {
    if (file == null || !Files.isRegularFile(file)) {
      file = write();
    }
    return file.toString();
  }

  private static Path write() {
    try {
      Path written = Files.createTempFile("capi-no-authorities", ".jks");
      written.toFile().deleteOnExit();
      KeyStore empty = KeyStore.getInstance("JKS");
      empty.load(null, null);
      try (OutputStream out = Files.newOutputStream(written)) {
        empty.store(out, new char[0]);
      }
      return written;
    } catch (IOException e) {
      throw new UncheckedIOException("no temporary file could be written", e);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK writes JKS", e);
    }
  }
}
