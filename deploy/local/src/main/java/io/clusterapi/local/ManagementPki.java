package io.clusterapi.local;

import static io.clusterapi.certificates.ManagementCertificates.base64;

import io.clusterapi.certificates.ManagementCertificates;
import io.clusterapi.certificates.PemException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;

/**
 * The management API's certificates (an authority, the gateway's certificate, and the
 * administrator's client certificate in a kubeconfig) and the secrets that services share.
 *
 * <p>They are created once for each state directory. Each start renews the certificates that are
 * due, and controlplane-svc does so while the stack runs.
 *
 * @param state the folder that contains them
 */
public record ManagementPki(StateFolder state) {
  private static final SecureRandom RANDOM = new SecureRandom();

  /** The authority's certificate, which clients of the gateway trust. */
  public Path authorityCertificate() {
    return certificates().caCertificate();
  }

  /** The gateway's serving certificate. */
  public Path gatewayCertificate() {
    return certificates().gatewayCertificate();
  }

  /** The gateway's key. */
  public Path gatewayKey() {
    return certificates().gatewayKey();
  }

  Path adminCertificate() {
    return certificates().adminCertificate();
  }

  Path adminKey() {
    return certificates().adminKey();
  }

  /**
   * Creates missing files, renews expiring certificates, and writes the administrator's kubeconfig.
   *
   * @param gatewayPort the gateway's port on 127.0.0.1
   * @param now the time, for validity
   */
  public void ensure(int gatewayPort, Instant now) {
    try {
      certificates().ensure(List.of(), now);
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

  private ManagementCertificates certificates() {
    return new ManagementCertificates(state.pki());
  }

  private String kubeconfig(int gatewayPort) throws IOException {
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
