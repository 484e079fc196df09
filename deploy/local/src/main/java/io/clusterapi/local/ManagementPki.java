package io.clusterapi.local;

import io.clusterapi.certificates.CertificateAuthority;
import io.clusterapi.certificates.PemException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;

/**
 * The management API's certificates (an authority, the gateway's certificate, and the
 * administrator's client certificate in a kubeconfig) and the secrets that services share.
 *
 * <p>They are created once for each state folder. At each start, certificates that expire within a
 * year are renewed with the same authority; a running stack does not renew them.
 *
 * @param state the folder that contains them
 */
public record ManagementPki(StateFolder state) {
  /** User and group of the administrator's client certificate. */
  public static final String ADMIN_SUBJECT = "CN=admin,O=capi:admins";

  private static final Duration LEAF_LIFE = Duration.ofDays(730);
  private static final Duration RENEW_BEFORE = Duration.ofDays(365);
  private static final SecureRandom RANDOM = new SecureRandom();

  /** The authority's certificate, which clients of the gateway trust. */
  public Path authorityCertificate() {
    return state.pki().resolve("ca.crt");
  }

  /** The gateway's serving certificate. */
  public Path gatewayCertificate() {
    return state.pki().resolve("gateway.crt");
  }

  /** The gateway's key. */
  public Path gatewayKey() {
    return state.pki().resolve("gateway.key");
  }

  Path adminCertificate() {
    return state.pki().resolve("admin.crt");
  }

  Path adminKey() {
    return state.pki().resolve("admin.key");
  }

  /**
   * Creates missing files, renews expiring certificates, and writes the administrator's kubeconfig.
   *
   * @param gatewayPort the gateway's port on 127.0.0.1
   * @param now the time, for validity
   */
  public void ensure(int gatewayPort, Instant now) {
    try {
      CertificateAuthority authority = authority(now);
      certificate(
          authority,
          "CN=gateway",
          CertificateAuthority.Use.SERVER,
          List.of("127.0.0.1", "localhost"),
          gatewayCertificate(),
          gatewayKey(),
          now);
      certificate(
          authority,
          ADMIN_SUBJECT,
          CertificateAuthority.Use.CLIENT,
          List.of(),
          adminCertificate(),
          adminKey(),
          now);
      StateFolder.writePrivately(state.adminKubeconfig(), kubeconfig(gatewayPort));
      ensureSecret(state.internalToken(), () -> HexFormat.of().formatHex(random(32)) + "\n");
      ensureSecret(
          state.apiTokens(),
          () -> HexFormat.of().formatHex(random(24)) + ",admin,admin,\"capi:admins\"\n");
      // In the form of a JWT; the simulator checks nothing else.
      ensureSecret(
          state.simulatedFederatedToken(),
          () -> "simulated." + HexFormat.of().formatHex(random(16)) + ".token");
      ensureSecret(state.secretsKey(), () -> Base64.getEncoder().encodeToString(random(32)) + "\n");
      ensureSecret(state.postgresPassword(), () -> HexFormat.of().formatHex(random(16)));
    } catch (PemException | IOException e) {
      throw new IllegalStateException(
          "Cannot make the management API's certificates in " + state.pki(), e);
    }
  }

  private CertificateAuthority authority(Instant now) throws IOException {
    Path key = state.pki().resolve("ca.key");
    if (Files.exists(key) && Files.exists(authorityCertificate())) {
      return CertificateAuthority.read(
          Files.readString(authorityCertificate()), Files.readString(key));
    }
    CertificateAuthority authority = CertificateAuthority.create("capi-management-ca", now);
    StateFolder.writePrivately(key, authority.keyPem());
    StateFolder.writePrivately(authorityCertificate(), authority.certificatePem());
    return authority;
  }

  private static void certificate(
      CertificateAuthority authority,
      String subject,
      CertificateAuthority.Use use,
      List<String> names,
      Path certificateFile,
      Path keyFile,
      Instant now)
      throws IOException {
    if (Files.exists(certificateFile)
        && Files.exists(keyFile)
        && authority.isGood(Files.readString(certificateFile), names, now.plus(RENEW_BEFORE))) {
      return;
    }
    CertificateAuthority.Issued issued = authority.issue(subject, use, names, LEAF_LIFE, now);
    // The certificate comes last: a key without its certificate is replaced.
    StateFolder.writePrivately(keyFile, issued.key());
    StateFolder.writePrivately(certificateFile, issued.certificate());
  }

  private String kubeconfig(int gatewayPort) {
    return """
    apiVersion: v1
    kind: Config
    clusters:
    - name: capi
      cluster:
        server: https://127.0.0.1:%d
        certificate-authority-data: %s
    users:
    - name: admin
      user:
        client-certificate-data: %s
        client-key-data: %s
    contexts:
    - name: admin@capi
      context:
        cluster: capi
        user: admin
    current-context: admin@capi
    """
        .formatted(
            gatewayPort,
            base64(authorityCertificate()),
            base64(adminCertificate()),
            base64(adminKey()));
  }

  private static String base64(Path file) {
    try {
      return Base64.getEncoder().encodeToString(Files.readAllBytes(file));
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + file, e);
    }
  }

  private static void ensureSecret(Path file, Supplier<String> value) {
    if (!Files.exists(file)) {
      StateFolder.writePrivately(file, value.get());
    }
  }

  /** Reads one of the secrets, which may only be passed on in an environment. */
  public static String secret(Path file) {
    try {
      return Files.readString(file, StandardCharsets.US_ASCII).strip();
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read the secret in " + file, e);
    }
  }

  private static byte[] random(int bytes) {
    byte[] random = new byte[bytes];
    RANDOM.nextBytes(random);
    return random;
  }
}
