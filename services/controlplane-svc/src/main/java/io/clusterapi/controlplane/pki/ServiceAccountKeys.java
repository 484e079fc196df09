package io.clusterapi.controlplane.pki;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.PkiException;
import io.clusterapi.model.operations.PublicKeys;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.util.Base64;

/** The key pair that signs the tokens of service accounts. */
public final class ServiceAccountKeys {
  private ServiceAccountKeys() {}

  /**
   * @throws PkiException unless {@code tls.crt} begins with the public half of {@code tls.key}
   */
  static void check(Credentials credentials) {
    if (!KeyMatch.belongTogether(publicKey(credentials), Pem.privateKey(credentials.key()))) {
      throw new PkiException("tls.key: the private key does not match the public key in tls.crt");
    }
  }

  /** Whether a token has the signature of the first key. */
  public static boolean signed(Credentials credentials, String token) {
    PublicKey key = publicKey(credentials);
    int end = token.lastIndexOf('.');
    try {
      Signature signature = Signature.getInstance(algorithm(key));
      signature.initVerify(key);
      signature.update(token.substring(0, Math.max(0, end)).getBytes(UTF_8));
      return signature.verify(Base64.getUrlDecoder().decode(token.substring(end + 1)));
    } catch (GeneralSecurityException | IllegalArgumentException _) {
      return false;
    }
  }

  /** Whether a token has the signature of any trusted key. */
  public static boolean trusts(Credentials credentials, String token) {
    return credentials.blocks().anyMatch(key -> signed(new Credentials(key, ""), token));
  }

  private static String algorithm(PublicKey key) {
    return key instanceof ECPublicKey ec
        ? "SHA%dwithECDSAinP1363Format".formatted(ec.getParams().getOrder().bitLength())
        : "SHA256withRSA";
  }

  private static PublicKey publicKey(Credentials credentials) {
    return PublicKeys.parse(credentials.signer())
        .orElseGet(() -> Pem.certificate(credentials.signer()).getPublicKey());
  }
}
