package io.clusterapi.archive;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import javax.crypto.Cipher;
import javax.crypto.CipherOutputStream;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** Encrypts the parts of an archive: AES-256-GCM, with a key derived from the passphrase. */
public final class ArchiveCipher {
  public static final int SHORTEST_PASSPHRASE = 12;

  private static final int ITERATIONS = 600_000;
  private static final int NONCE = 12;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final SecretKey key;

  /** Uses an AES key that has already been derived. */
  public ArchiveCipher(SecretKey key) {
    this.key = key;
  }

  public ArchiveCipher(String passphrase, byte[] salt) throws GeneralSecurityException {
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

  /**
   * A stream that encrypts one part. Closing it ends the part, and leaves {@code out} open. The
   * part's name is authenticated too, so that nobody can swap two.
   */
  OutputStream encrypt(String part, OutputStream out) throws IOException, GeneralSecurityException {
    byte[] nonce = random(NONCE);
    out.write(nonce);
    return new CipherOutputStream(
        new UnclosedStream(out), cipher(Cipher.ENCRYPT_MODE, part, nonce));
  }

  public byte[] decrypt(String part, byte[] sealed) throws GeneralSecurityException {
    if (sealed.length < NONCE + 16) {
      throw new GeneralSecurityException(part + " is truncated");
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
