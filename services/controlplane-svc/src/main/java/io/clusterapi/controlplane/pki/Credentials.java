package io.clusterapi.controlplane.pki;

import io.clusterapi.certificates.PkiException;
import io.clusterapi.planning.ChildNames;

/**
 * The contents of a certificate Secret, as PEM text.
 *
 * @param certificate {@code tls.crt}: a certificate, or the public key for the service account
 * @param key {@code tls.key}: the private key; empty for an external authority whose key the user
 *     keeps
 */
public record Credentials(String certificate, String key) {
  private static final String BEGIN = "-----BEGIN ";

  public Credentials {
    key = key == null ? "" : key;
    if (certificate == null || certificate.isEmpty()) {
      throw new PkiException("tls.crt is empty");
    }
  }

  public boolean hasKey() {
    return !key.isEmpty();
  }

  /** Whether {@code tls.crt} has more than the signer's own certificate or public key. */
  public boolean isBundle() {
    return certificate.indexOf(BEGIN) != certificate.lastIndexOf(BEGIN);
  }

  /** The first block of {@code tls.crt}, which belongs to the key. */
  public String signer() {
    int second = certificate.indexOf(BEGIN, certificate.indexOf(BEGIN) + 1);
    return (second < 0 ? certificate : certificate.substring(0, second)).strip() + "\n";
  }

  /** Tells one signer from another. It is no secret. */
  public String signerId() {
    return ChildNames.token(signer());
  }

  /** Changes with the signer, and with all others that are trusted. It is no secret. */
  public String trustId() {
    return ChildNames.token(certificate);
  }

  /** Signs with this key, and trusts the other's certificate too. */
  public Credentials alsoTrusting(Credentials other) {
    return new Credentials(certificate.strip() + "\n" + other.certificate.strip() + "\n", key);
  }

  /** Omits the key, because records end up in logs. */
  @Override
  public String toString() {
    return "Credentials[" + (hasKey() ? "certificate and key" : "certificate only") + "]";
  }
}
