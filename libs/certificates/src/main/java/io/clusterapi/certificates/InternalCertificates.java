package io.clusterapi.certificates;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLContext;

/**
 * The CA by which the services of an installation authenticate each other, and this server's
 * certificate. Each server has the CA's key, so it renews both without the others.
 */
public record InternalCertificates(Path directory) {
  private static final List<String> HOSTS = List.of("127.0.0.1", "localhost");
  private static final Duration VALIDITY = Duration.ofDays(730);
  private static final Duration RENEW_BEFORE = Duration.ofDays(365);

  /** Those that belong to the directory of the {@link ManagementCertificates}. */
  public static InternalCertificates in(Path pki) {
    return new InternalCertificates(pki.resolve("internal"));
  }

  public Path caCertificate() {
    return directory.resolve("ca.crt");
  }

  public Path caKey() {
    return directory.resolve("ca.key");
  }

  public Path certificate() {
    return directory.resolve("service.crt");
  }

  public Path key() {
    return directory.resolve("service.key");
  }

  public boolean exist() {
    return Files.exists(certificate());
  }

  /** Creates what is missing, and renews what is due. */
  public void ensure(Instant now) throws IOException {
    PrivateFiles.createDirectory(directory.getParent());
    PrivateFiles.createDirectory(directory);
    update(true, now);
  }

  /** Renews what is due. It never creates a CA, which the other servers would not trust. */
  public void renew(Instant now) throws IOException {
    if (exist()) {
      update(false, now);
    }
  }

  /** Trusts the services of all servers, and presents this server's certificate. */
  public SSLContext context() throws IOException {
    return Tls.context(
        Files.readString(caCertificate()),
        Files.readString(certificate()),
        Files.readString(key()));
  }

  private void update(boolean mayCreate, Instant now) throws IOException {
    synchronized (InternalCertificates.class) {
      try (FileChannel lock =
          FileChannel.open(
              directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        lock.lock();
        if (mayCreate && Files.notExists(caCertificate())) {
          CertificateAuthority created = CertificateAuthority.create("capi-internal-ca", now);
          PrivateFiles.write(caKey(), created.keyPem());
          PrivateFiles.write(caCertificate(), created.certificatePem());
        }
        CertificateAuthority stored =
            CertificateAuthority.read(Files.readString(caCertificate()), Files.readString(caKey()));
        CertificateAuthority ca = stored.renewedInTime(now);
        if (ca != stored) {
          PrivateFiles.write(caCertificate(), ca.certificatePem());
        }
        issueIfDue(ca, now);
      }
    }
  }

  private void issueIfDue(CertificateAuthority ca, Instant now) throws IOException {
    String current = exist() && Files.exists(key()) ? Files.readString(certificate()) : "";
    if (!ca.isGood(current, HOSTS, Instant.MIN)) {
      CertificateAuthority.Issued issued =
          ca.issue("CN=capi-service", CertificateAuthority.Use.BOTH, HOSTS, VALIDITY, now);
      Files.deleteIfExists(certificate());
      PrivateFiles.write(key(), issued.key());
      PrivateFiles.write(certificate(), issued.certificate());
    } else if (!ca.isGood(current, HOSTS, now.plus(RENEW_BEFORE))) {
      PrivateFiles.write(certificate(), ca.extend(current, VALIDITY, now));
    }
  }
}
