package io.clusterapi.azure.cloud;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.interfaces.EdECPublicKey;
import java.util.Base64;

/**
 * Azure requires a key or a password for every machine. If the user declares no key, the machine
 * gets the public half of a fresh pair whose private half is dropped, so nobody can log in with it.
 * The key is Ed25519 because this code runs on an event loop: generating an RSA key blocked all
 * other calls for up to 10 s on a busy machine.
 */
final class SshKeys {
  private static final int LENGTH = 32;
  private static final byte[] TYPE = "ssh-ed25519".getBytes(StandardCharsets.US_ASCII);

  private SshKeys() {}

  static String random() {
    try {
      EdECPublicKey key =
          (EdECPublicKey) KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPublic();
      ByteBuffer blob = ByteBuffer.allocate(4 + TYPE.length + 4 + LENGTH);
      blob.putInt(TYPE.length).put(TYPE).putInt(LENGTH).put(point(key));
      return "ssh-ed25519 " + Base64.getEncoder().encodeToString(blob.array());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this JDK does not support Ed25519 keys", e);
    }
  }

  /**
   * The point in the encoding of RFC 8032: y in little-endian order, and the sign of x in the last
   * bit.
   */
  private static byte[] point(EdECPublicKey key) {
    BigInteger y = key.getPoint().getY();
    byte[] encoded = new byte[LENGTH];
    for (int i = 0; i < LENGTH; i++) {
      encoded[i] = y.shiftRight(8 * i).byteValue();
    }
    if (key.getPoint().isXOdd()) {
      encoded[LENGTH - 1] |= (byte) 0x80;
    }
    return encoded;
  }
}
