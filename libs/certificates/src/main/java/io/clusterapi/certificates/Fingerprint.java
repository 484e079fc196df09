package io.clusterapi.certificates;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;

/**
 * The SHA-256 fingerprint of a certificate.
 *
 * @param hex 64 digits in lower case
 */
public record Fingerprint(String hex) {
  private static final String PREFIX = "sha256:";

  public static Fingerprint of(X509Certificate certificate) {
    try {
      return new Fingerprint(
          HexFormat.of()
              .formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded())));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot hash a parsed certificate", e);
    }
  }

  /** Reads the form of {@link #toString}, or that of OpenSSL, which has colons. */
  public static Optional<Fingerprint> parse(String text) {
    String hex = text.strip().toLowerCase(Locale.ROOT).replaceFirst("^" + PREFIX, "");
    return Optional.of(hex.replace(":", ""))
        .filter(digits -> digits.matches("[0-9a-f]{64}"))
        .map(Fingerprint::new);
  }

  @Override
  public String toString() {
    return PREFIX + hex;
  }
}
