package io.clusterapi.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.clusterapi.certificates.CertificateAuthority.Use;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The CA of a local stack's management API, with the certificates of the gateway and the
 * administrator. The launcher creates them, and a running service renews them (ADR 0082).
 */
public record ManagementCertificates(Path directory) {
  /** User and group of the administrator's client certificate. */
  public static final String ADMIN_SUBJECT = "CN=admin,O=capi:admins";

  private static final String CA_NAME = "capi-management-ca";
  private static final List<String> HOSTS = List.of("127.0.0.1", "localhost");
  private static final Duration VALIDITY = Duration.ofDays(730);
  private static final Duration RENEW_BEFORE = Duration.ofDays(365);
  private static final Pattern TRUST = Pattern.compile("(certificate-authority-data: )(\\S+)");
  private static final Pattern LOGIN =
      Pattern.compile("(client-certificate-data: )(\\S+)(\\s+client-key-data: )\\S+");

  private interface Change {
    void apply() throws IOException;
  }

  public Path caCertificate() {
    return directory.resolve("ca.crt");
  }

  private Path caKey() {
    return directory.resolve("ca.key");
  }

  public Path gatewayCertificate() {
    return directory.resolve("gateway.crt");
  }

  public Path gatewayKey() {
    return directory.resolve("gateway.key");
  }

  public Path adminCertificate() {
    return directory.resolve("admin.crt");
  }

  public Path adminKey() {
    return directory.resolve("admin.key");
  }

  /**
   * Creates what is missing or unusable, and renews what is due.
   *
   * @param externalHosts further names and addresses of the gateway; renewals keep them
   */
  public void ensure(List<String> externalHosts, Instant now) throws IOException {
    List<String> hosts = Stream.concat(HOSTS.stream(), externalHosts.stream()).distinct().toList();
    PrivateFiles.createDirectory(directory);
    withLock(() -> {
      if (!Files.exists(caKey()) || !Files.exists(caCertificate())) {
        CertificateAuthority created = CertificateAuthority.create(CA_NAME, now);
        Files.deleteIfExists(caCertificate());
        PrivateFiles.write(caKey(), created.keyPem());
        PrivateFiles.write(caCertificate(), created.certificatePem());
      }
      CertificateAuthority ca = renewCa(now);
      if (!isUsable(ca, gatewayCertificate(), gatewayKey(), hosts)) {
        Files.deleteIfExists(gatewayCertificate());
        write(
            ca.issue("CN=gateway", Use.SERVER, hosts, VALIDITY, now),
            gatewayCertificate(),
            gatewayKey());
      }
      if (!isUsable(ca, adminCertificate(), adminKey(), List.of())) {
        Files.deleteIfExists(adminCertificate());
        issueAdmin(ca, now);
      }
      renewIssued(ca, now);
    });
  }

  /**
   * Renews what is due, also in the administrator's kubeconfig. It never creates a CA, which would
   * lock out all clients, and leaves the certificates of other CAs alone.
   */
  public void renew(Path kubeconfig, Instant now) throws IOException {
    withLock(() -> {
      CertificateAuthority ca = renewCa(now);
      renewIssued(ca, now);
      if (Files.exists(kubeconfig)) {
        updateKubeconfig(kubeconfig, ca);
      }
    });
  }

  /** Replicas and the launcher share the files. A file lock does not exclude threads of one JVM. */
  private void withLock(Change change) throws IOException {
    synchronized (ManagementCertificates.class) {
      try (FileChannel channel = FileChannel.open(directory.resolve("lock"), CREATE, WRITE)) {
        channel.lock();
        change.apply();
      }
    }
  }

  /** Keeps a CA that the user has supplied, and further CAs that the user has appended. */
  private CertificateAuthority renewCa(Instant now) throws IOException {
    String text = Files.readString(caCertificate());
    CertificateAuthority stored = CertificateAuthority.read(text, Files.readString(caKey()));
    List<X509Certificate> all = Pem.certificates(text);
    boolean own = all.getFirst().getIssuerX500Principal().getName().equals("CN=" + CA_NAME);
    CertificateAuthority current = own ? stored.renewedInTime(now) : stored;
    if (current != stored) {
      String others = all.stream().skip(1).map(Pem::encode).collect(Collectors.joining());
      PrivateFiles.write(caCertificate(), current.certificatePem() + others);
    }
    return current;
  }

  private void renewIssued(CertificateAuthority ca, Instant now) throws IOException {
    String gateway = Files.readString(gatewayCertificate());
    if (isDue(ca, gateway, now)) {
      // The key stays, so the running gateway never reads a pair that does not match.
      PrivateFiles.write(gatewayCertificate(), ca.extend(gateway, VALIDITY, now));
    }
    if (isDue(ca, Files.readString(adminCertificate()), now)) {
      issueAdmin(ca, now);
    }
  }

  private void issueAdmin(CertificateAuthority ca, Instant now) throws IOException {
    write(
        ca.issue(ADMIN_SUBJECT, Use.CLIENT, List.of(), VALIDITY, now),
        adminCertificate(),
        adminKey());
  }

  /** The certificate comes last. After an interruption it is still missing or due. */
  private static void write(CertificateAuthority.Issued issued, Path certificate, Path key)
      throws IOException {
    PrivateFiles.write(key, issued.key());
    PrivateFiles.write(certificate, issued.certificate());
  }

  private static boolean isUsable(
      CertificateAuthority ca, Path certificate, Path key, List<String> hosts) throws IOException {
    return Files.exists(certificate)
        && Files.exists(key)
        && ca.isGood(Files.readString(certificate), hosts, Instant.MIN);
  }

  private static boolean isDue(CertificateAuthority ca, String certificate, Instant now) {
    Instant expiry = Pem.certificate(certificate).getNotAfter().toInstant();
    return !now.plus(RENEW_BEFORE).isBefore(expiry)
        && ca.isGood(certificate, List.of(), Instant.MIN);
  }

  /** Replaces only this CA's values, because users keep their own contexts in the file. */
  private void updateKubeconfig(Path file, CertificateAuthority ca) throws IOException {
    String trust = "$1" + base64(caCertificate());
    String login = "$1%s$3%s".formatted(base64(adminCertificate()), base64(adminKey()));
    String before = Files.readString(file);
    String trusting =
        TRUST
            .matcher(before)
            .replaceAll(found -> isOwn(found.group(2), "CN=" + CA_NAME, ca) ? trust : "$0");
    String after =
        LOGIN
            .matcher(trusting)
            .replaceAll(found -> isOwn(found.group(2), ADMIN_SUBJECT, ca) ? login : "$0");
    if (!after.equals(before)) {
      PrivateFiles.write(file, after);
    }
  }

  private static boolean isOwn(String base64, String subject, CertificateAuthority ca) {
    try {
      String pem = new String(Base64.getDecoder().decode(base64), UTF_8);
      return ca.isGood(pem, List.of(), Instant.MIN)
          && Pem.certificate(pem).getSubjectX500Principal().getName().equals(subject);
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  /** A file's content as a kubeconfig embeds it. */
  public static String base64(Path file) throws IOException {
    return Base64.getEncoder().encodeToString(Files.readAllBytes(file));
  }
}
