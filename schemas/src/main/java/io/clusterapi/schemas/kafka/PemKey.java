package io.clusterapi.schemas.kafka;

import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.PemException;
import io.clusterapi.schemas.WrongSetting;

/**
 * Converts private keys in PEM text. Kafka's client reads PKCS#8 only, but OpenSSL and cert-manager
 * also write RSA keys as PKCS#1 and elliptic-curve keys as SEC 1.
 */
public final class PemKey {
  private PemKey() {}

  /**
   * The key in PKCS#8, as PEM text.
   *
   * @param setting the setting that names the file, for the message
   * @throws WrongSetting when the file has no key or an encrypted one
   */
  public static String pkcs8(String pem, String setting) {
    try {
      return Pem.toPkcs8(pem);
    } catch (PemException e) {
      throw refusal(e, setting);
    }
  }

  static WrongSetting refusal(PemException unreadable, String setting) {
    String reason =
        switch (unreadable.problem()) {
          case NO_KEY -> "the file has no private key; it needs -----BEGIN PRIVATE KEY-----.";
          case ENCRYPTED_KEY ->
              "the key needs a pass phrase, which cannot be given. Decrypt it: openssl pkey -in KEY -out NEW";
          default -> "the private key is damaged.";
        };
    return new WrongSetting(setting + ": " + reason);
  }
}
