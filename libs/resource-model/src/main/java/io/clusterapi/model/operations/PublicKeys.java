package io.clusterapi.model.operations;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the public key of an {@link AccessGrant}. */
public final class PublicKeys {
  private static final Pattern PEM =
      Pattern.compile(
          "-----BEGIN PUBLIC KEY-----([A-Za-z0-9+/=\\s]{1,2000})-----END PUBLIC KEY-----");

  private PublicKeys() {}

  /** Empty unless the text is one strong key, and nothing else. */
  public static Optional<PublicKey> parse(String pem) {
    Matcher block = PEM.matcher(pem.strip());
    return block.matches()
        ? decode("EC", block.group(1))
            .or(() -> decode("RSA", block.group(1)))
            .filter(PublicKeys::isStrong)
        : Optional.empty();
  }

  private static Optional<PublicKey> decode(String algorithm, String base64) {
    try {
      return Optional.of(
          KeyFactory.getInstance(algorithm)
              .generatePublic(new X509EncodedKeySpec(Base64.getMimeDecoder().decode(base64))));
    } catch (GeneralSecurityException | RuntimeException _) {
      // Native providers throw unchecked exceptions for a damaged key.
      return Optional.empty();
    }
  }

  private static boolean isStrong(PublicKey key) {
    return key instanceof ECPublicKey ec
        ? Set.of(256, 384).contains(ec.getParams().getOrder().bitLength())
        : key instanceof RSAPublicKey rsa && rsa.getModulus().bitLength() >= 2048;
  }
}
