package io.clusterapi.embedded.test;

import io.clusterapi.certificates.CertificateAuthority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A certificate authority of a test, whose certificates last an hour. Its users need {@code
 * bcpkix-jdk18on}.
 *
 * @see #in
 */
public final class TestAuthority {
  private final Path folder;
  private final String name;
  private final CertificateAuthority authority;

  /** A certificate and its key, as PEM files. */
  public record Identity(Path certificate, Path key) {}

  private TestAuthority(Path folder, String name) {
    this.folder = folder;
    this.name = name;
    this.authority = CertificateAuthority.create(name, Instant.now());
  }

  /**
   * @param folder gets its files
   * @param name common name, and the name of the file {@link #certificate}
   */
  public static TestAuthority in(Path folder, String name) {
    TestAuthority created = new TestAuthority(folder, name);
    write(created.certificate(), created.authority.certificatePem());
    return created;
  }

  /** The authority's certificate file, for clients that trust it. */
  public Path certificate() {
    return folder.resolve(name + ".crt");
  }

  /**
   * Signs a certificate for a server or a client.
   *
   * @param commonName also the name of its files
   * @param hosts names and addresses a server is reached by
   */
  public Identity issue(String commonName, String... hosts) {
    CertificateAuthority.Issued issued =
        authority.issue(
            "CN=" + commonName,
            CertificateAuthority.Use.BOTH,
            List.of(hosts),
            Duration.ofHours(1),
            Instant.now());
    Identity identity =
        new Identity(folder.resolve(commonName + ".crt"), folder.resolve(commonName + ".key"));
    write(identity.certificate(), issued.certificate());
    write(identity.key(), issued.key());
    return identity;
  }

  private static void write(Path file, String pem) {
    try {
      Files.writeString(file, pem);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + file, e);
    }
  }
}
