package io.clusterapi.certificates;

import io.clusterapi.certificates.PemException.Problem;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * Certificates and keys as PEM text. A private key may be PKCS #8, PKCS #1 (RSA) or SEC 1 (EC).
 * Readers skip other blocks and the text between blocks, and throw {@link PemException}.
 */
public final class Pem {
  private static final String BEGIN = "-----BEGIN ";
  private static final String DASHES = "-----";
  private static final String CERTIFICATE = "CERTIFICATE";
  private static final String PRIVATE_KEY = "PRIVATE KEY";

  private Pem() {}

  /** The first certificate of the text. */
  public static X509Certificate certificate(String pem) {
    return certificates(pem).getFirst();
  }

  /** The certificates of the text in their order; at least one. */
  public static List<X509Certificate> certificates(String pem) {
    List<X509Certificate> found = new ArrayList<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      for (Block block : blocks(pem)) {
        if (block.label().equals(CERTIFICATE)) {
          found.add(
              (X509Certificate)
                  factory.generateCertificate(new ByteArrayInputStream(block.content())));
        }
      }
    } catch (CertificateException | IllegalArgumentException _) {
      throw new PemException(Problem.DAMAGED_CERTIFICATE);
    }
    if (found.isEmpty()) {
      throw new PemException(Problem.NO_CERTIFICATE);
    }
    return List.copyOf(found);
  }

  /** The first private key of the text. */
  public static PrivateKey privateKey(String pem) {
    return decode(pkcs8(pem, Optional.empty()));
  }

  /**
   * The first private key of the text, which must have the algorithm of its certificate.
   *
   * @param certified the certificate's key; it gives the curve to an EC key that names none
   */
  public static PrivateKey privateKey(String pem, PublicKey certified) {
    PrivateKey key = decode(pkcs8(pem, Optional.of(certified)));
    if (!key.getAlgorithm().equals(certified.getAlgorithm())) {
      throw new PemException(Problem.OTHER_ALGORITHM);
    }
    return key;
  }

  /**
   * Converts the first private key of the text to PKCS #8, for libraries that read no other form.
   */
  public static String toPkcs8(String pem) {
    return encode(PRIVATE_KEY, pkcs8(pem, Optional.empty()));
  }

  public static String encode(X509Certificate certificate) {
    try {
      return encode(CERTIFICATE, certificate.getEncoded());
    } catch (CertificateException e) {
      throw new IllegalStateException("The certificate has no encoded form", e);
    }
  }

  public static String encode(PublicKey key) {
    return encode("PUBLIC KEY", key.getEncoded());
  }

  /** The key as PKCS #8. */
  public static String encode(PrivateKey key) {
    return encode(PRIVATE_KEY, key.getEncoded());
  }

  /** Encodes a PEM block, with Unix line ends on every platform. */
  public static String encode(String label, byte[] content) {
    String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return BEGIN + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
  }

  private static byte[] pkcs8(String pem, Optional<PublicKey> certified) {
    Block block =
        blocks(pem).stream()
            .filter(each -> each.label().endsWith(PRIVATE_KEY))
            .findFirst()
            .orElseThrow(() -> new PemException(Problem.NO_KEY));
    if (block.label().startsWith("ENCRYPTED") || block.text().contains("Proc-Type")) {
      throw new PemException(Problem.ENCRYPTED_KEY);
    }
    try {
      return switch (block.label()) {
        case "RSA PRIVATE KEY" -> Pkcs8.wrapRsa(block.content());
        case "EC PRIVATE KEY" -> Pkcs8.wrapEc(block.content(), certified);
        default -> block.content();
      };
    } catch (IllegalArgumentException _) {
      throw new PemException(Problem.DAMAGED_KEY);
    }
  }

  private static PrivateKey decode(byte[] pkcs8) {
    try {
      return KeyFactory.getInstance(Pkcs8.algorithm(pkcs8))
          .generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
    } catch (GeneralSecurityException | RuntimeException _) {
      // Native providers throw unchecked exceptions for a damaged key.
      throw new PemException(Problem.DAMAGED_KEY);
    }
  }

  /** Reads the text once. A block without its end line gets content that does not decode. */
  private static List<Block> blocks(String pem) {
    List<Block> blocks = new ArrayList<>();
    int begin = pem.indexOf(BEGIN);
    while (begin >= 0) {
      int labelEnd = pem.indexOf(DASHES, begin + BEGIN.length());
      if (labelEnd < 0) {
        break;
      }
      String label = pem.substring(begin + BEGIN.length(), labelEnd);
      int end = pem.indexOf("-----END ", labelEnd + DASHES.length());
      if (end < 0) {
        blocks.add(new Block(label, DASHES));
        break;
      }
      blocks.add(new Block(label, pem.substring(labelEnd + DASHES.length(), end)));
      begin = pem.indexOf(BEGIN, end);
    }
    return blocks;
  }

  private record Block(String label, String text) {
    byte[] content() {
      return Base64.getDecoder().decode(text.replaceAll("\\s", ""));
    }
  }
}
