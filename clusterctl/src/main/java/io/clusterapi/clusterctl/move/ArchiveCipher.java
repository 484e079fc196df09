package io.clusterapi.clusterctl.move;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** Encrypts the parts of an archive: AES-256-GCM, with a key derived from the passphrase. */
final class ArchiveCipher {
  private static final int ITERATIONS = 600_000;
  private static final int NONCE = 12;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final SecretKeySpec key;

  ArchiveCipher(String passphrase, byte[] salt) throws GeneralSecurityException {
    PBEKeySpec derivation = new PBEKeySpec(passphrase.toCharArray(), salt, ITERATIONS, 256);
    key =
        new SecretKeySpec(
            SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                .generateSecret(derivation)
                .getEncoded(),
            "AES");
  }

  static byte[] random(int length) {
    byte[] bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return bytes;
  }

  /** The part's name is authenticated too, so that nobody can swap two. */
  byte[] encrypt(String part, byte[] plain) throws GeneralSecurityException {
    byte[] nonce = random(NONCE);
    byte[] body = cipher(Cipher.ENCRYPT_MODE, part, nonce).doFinal(plain);
    return ByteBuffer.allocate(NONCE + body.length).put(nonce).put(body).array();
  }

  byte[] decrypt(String part, byte[] sealed) throws GeneralSecurityException {
    if (sealed.length < NONCE + 16) {
      throw new GeneralSecurityException(part + " is cut short");
    }
    return cipher(Cipher.DECRYPT_MODE, part, sealed).doFinal(sealed, NONCE, sealed.length - NONCE);
  }

  private Cipher cipher(int mode, String part, byte[] nonce) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, key, new GCMParameterSpec(128, nonce, 0, NONCE));
    cipher.updateAAD(part.getBytes(StandardCharsets.UTF_8));
    return cipher;
  }
}
