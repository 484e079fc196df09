package io.clusterapi.controlplane.pki;

import io.clusterapi.certificates.PkiException;
import io.clusterapi.planning.ChildNames;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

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

  /** The {@link #signerId} of each block of {@code tls.crt}, beginning with the signer's. */
  public List<String> trustedIds() {
    return blocks().map(ChildNames::token).toList();
  }

  /** Keeps the signer, and trusts none of these others. */
  public Credentials distrusting(Predicate<String> id) {
    List<String> others =
        blocks().skip(1).filter(block -> !id.test(ChildNames.token(block))).toList();
    return others.size() + 1 == blocks().count()
        ? this
        : new Credentials(signer() + String.join("", others), key);
  }

  Stream<String> blocks() {
    return Stream.concat(
        Stream.of(signer()),
        Stream.of(certificate.split(BEGIN, -1)).skip(2).map(rest -> BEGIN + rest.strip() + "\n"));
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
