package io.clusterapi.certificates;

import java.io.ByteArrayOutputStream;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Wraps private keys in PKCS #8 (RFC 5208), the only form that the JDK reads. Damaged input causes
 * an {@link IllegalArgumentException}.
 */
final class Pkcs8 {
  private static final HexFormat HEX = HexFormat.of();
  private static final String RSA = "06092a864886f70d010101";
  private static final String EC = "06072a8648ce3d0201";
  private static final String ED25519 = "06032b6570";
  private static final byte[] VERSION = {2, 1, 0};
  private static final byte[] NULL = {5, 0};
  private static final int OCTETS = 0x04;
  private static final int SEQUENCE = 0x30;
  private static final byte CURVE = (byte) 0xa0;

  private Pkcs8() {}

  static byte[] wrapRsa(byte[] pkcs1) {
    return wrap(element(SEQUENCE, HEX.parseHex(RSA), NULL), pkcs1);
  }

  /** Takes the curve from the key, or else from its certificate. */
  static byte[] wrapEc(byte[] sec1, Optional<PublicKey> certified) {
    byte[] algorithm =
        children(sec1).stream()
            .filter(field -> field[0] == CURVE)
            .findFirst()
            .map(field -> element(SEQUENCE, HEX.parseHex(EC), child(field, 0)))
            .or(() -> certified.map(key -> child(key.getEncoded(), 0)))
            .orElseThrow(() -> new IllegalArgumentException("the EC key does not specify a curve"));
    return wrap(algorithm, sec1);
  }

  /** The JDK's name of the key's algorithm. */
  static String algorithm(byte[] pkcs8) {
    return switch (HEX.formatHex(child(child(pkcs8, 1), 0))) {
      case RSA -> "RSA";
      case EC -> "EC";
      case ED25519 -> "Ed25519";
      default -> throw new IllegalArgumentException("unknown algorithm");
    };
  }

  private static byte[] wrap(byte[] algorithm, byte[] key) {
    return element(SEQUENCE, VERSION, algorithm, element(OCTETS, key));
  }

  private static byte[] element(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    require(length <= 0xffff);
    ByteArrayOutputStream out = new ByteArrayOutputStream(length + 4);
    out.write(tag);
    if (length > 0xff) {
      out.write(0x82);
      out.write(length >> 8);
    } else if (length > 0x7f) {
      out.write(0x81);
    }
    out.write(length);
    Arrays.stream(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }

  private static byte[] child(byte[] element, int index) {
    List<byte[]> children = children(element);
    require(index < children.size());
    return children.get(index);
  }

  /** The elements inside a DER element, each with its tag and length. */
  private static List<byte[]> children(byte[] element) {
    List<byte[]> children = new ArrayList<>();
    Content parent = Content.of(element, 0);
    for (int at = parent.start(); at < parent.end(); ) {
      int end = Content.of(element, at).end();
      children.add(Arrays.copyOfRange(element, at, end));
      at = end;
    }
    return children;
  }

  /** The range of a DER element's content. Two length bytes are enough for every key. */
  private record Content(int start, int end) {
    static Content of(byte[] der, int tagAt) {
      require(tagAt + 1 < der.length);
      int first = der[tagAt + 1] & 0xff;
      int lengthBytes = first < 0x80 ? 0 : first - 0x80;
      int start = tagAt + 2 + lengthBytes;
      require(lengthBytes <= 2 && start <= der.length);
      int length = first < 0x80 ? first : 0;
      for (int at = tagAt + 2; at < start; at++) {
        length = (length << 8) | (der[at] & 0xff);
      }
      require(start + length <= der.length);
      return new Content(start, start + length);
    }
  }

  private static void require(boolean wellFormed) {
    if (!wellFormed) {
      throw new IllegalArgumentException("damaged DER");
    }
  }
}
