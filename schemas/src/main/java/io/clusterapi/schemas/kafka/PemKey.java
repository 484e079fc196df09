package io.clusterapi.schemas.kafka;

import io.clusterapi.schemas.WrongSetting;
import java.security.PublicKey;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts private keys in PEM text. Kafka's client reads PKCS#8 only, but OpenSSL and cert-manager
 * also write RSA keys as PKCS#1 and elliptic-curve keys as SEC 1.
 *
 * <p>Other programs use this module's jar alone, so it cannot use the project's library for PEM.
 */
public final class PemKey {
  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z ]*)PRIVATE KEY-----(?:(.*?)-----END )?", Pattern.DOTALL);
  private static final byte[] VERSION = {2, 1, 0};
  private static final byte[] RSA = HexFormat.of().parseHex("300d06092a864886f70d0101010500");
  private static final byte[] EC = HexFormat.of().parseHex("06072a8648ce3d0201");
  private static final int SEQUENCE = 0x30;
  private static final int OCTETS = 4;
  private static final byte CURVE = (byte) 0xa0;

  private PemKey() {}

  /**
   * The key in PKCS#8, as PEM text.
   *
   * @param setting the setting that names the file, for the message
   * @throws WrongSetting when the file has no key or an encrypted one
   */
  public static String pkcs8(String pem, String setting) {
    byte[] key = decode(pem, Optional.empty(), setting);
    return "-----BEGIN PRIVATE KEY-----\n"
        + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(key)
        + "\n-----END PRIVATE KEY-----\n";
  }

  /**
   * The first key of the text in PKCS#8.
   *
   * @param certified the certificate's key; it gives the curve to an EC key that names none
   */
  static byte[] decode(String pem, Optional<PublicKey> certified, String setting) {
    Matcher block = BLOCK.matcher(pem);
    if (!block.find()) {
      throw new WrongSetting(
          setting + ": the file has no private key; it needs -----BEGIN PRIVATE KEY-----.");
    }
    if (block.group(2) == null) {
      throw damaged(setting);
    }
    if (block.group(1).startsWith("ENCRYPTED") || block.group(2).contains("Proc-Type")) {
      throw new WrongSetting(
          setting
              + ": the key is encrypted with a passphrase, which is not supported."
              + " Decrypt it: openssl pkey -in KEY -out NEW");
    }
    try {
      byte[] key = Base64.getDecoder().decode(block.group(2).replaceAll("\\s", ""));
      return switch (block.group(1)) {
        case "RSA " -> wrap(RSA, key);
        case "EC " -> wrap(ellipticAlgorithm(key, certified), key);
        default -> key;
      };
    } catch (IllegalArgumentException _) {
      throw damaged(setting);
    }
  }

  /** It has no cause, because a parser's message may quote the key. */
  static WrongSetting damaged(String setting) {
    return new WrongSetting(setting + ": the private key is damaged.");
  }

  private static byte[] ellipticAlgorithm(byte[] sec1, Optional<PublicKey> certified) {
    return Der.children(sec1).stream()
        .filter(field -> field[0] == CURVE)
        .findFirst()
        .map(field -> Der.element(SEQUENCE, EC, Der.child(field, 0)))
        .or(() -> certified.map(key -> Der.child(key.getEncoded(), 0)))
        .orElseThrow(() -> new IllegalArgumentException("the EC key does not specify a curve"));
  }

  private static byte[] wrap(byte[] algorithm, byte[] key) {
    return Der.element(SEQUENCE, VERSION, algorithm, Der.element(OCTETS, key));
  }
}
