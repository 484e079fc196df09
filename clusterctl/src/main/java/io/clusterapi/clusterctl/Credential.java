package io.clusterapi.clusterctl;

import java.util.Optional;

/**
 * The proof of a user's identity: a bearer token, a client certificate, both or neither.
 *
 * @param certificate PEM
 * @param key PEM
 */
record Credential(Optional<String> token, Optional<String> certificate, Optional<String> key) {
  static Credential ofToken(String token) {
    return new Credential(Optional.of(token), Optional.empty(), Optional.empty());
  }

  boolean hasCertificate() {
    return certificate.isPresent() && key.isPresent();
  }

  /** Fills in the token and the certificate that this credential lacks. */
  Credential or(Credential other) {
    Credential certified = hasCertificate() ? this : other;
    return new Credential(token.or(other::token), certified.certificate, certified.key);
  }

  @Override
  public String toString() {
    return "Credential";
  }
}
