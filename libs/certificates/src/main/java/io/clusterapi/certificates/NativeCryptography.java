package io.clusterapi.certificates;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import java.security.Security;

/**
 * Uses native cryptography if this platform has the library, else Java's own.
 *
 * <p>Every cluster costs five RSA-2048 key pairs and dozens of TLS handshakes. In a young JVM,
 * Java's code takes 440 to 540 ms for a key pair, and 60 to 110 ms after some seconds of the second
 * compiler. The native code takes 60 ms from the start.
 *
 * <p>Elliptic keys would be cheaper, but users see these keys, and kubeadm makes RSA.
 *
 * <p>TLS needs it too: the first compiler does not use the processor's AES instructions, so Java's
 * code encrypts 30 MB in a second, and the native code 2 GB. A connection keeps the cipher with
 * which it began, so a process must call this class before it connects.
 */
public final class NativeCryptography {
  private static final boolean AVAILABLE = install();

  private NativeCryptography() {}

  /**
   * Makes the native provider the first choice of this process. Further calls do nothing.
   *
   * @return whether there is native code for this machine
   */
  public static boolean prefer() {
    return AVAILABLE;
  }

  private static boolean install() {
    // The key store with a client's key never leaves memory, so its password needs no stretching.
    // The default 10,000 rounds cost 0.3 s at the first connection of a process.
    Security.setProperty("keystore.pkcs12.keyPbeIterationCount", "1");
    AmazonCorrettoCryptoProvider provider = AmazonCorrettoCryptoProvider.INSTANCE;
    if (provider.getLoadingError() != null) {
      return false;
    }
    AmazonCorrettoCryptoProvider.install();
    return true;
  }
}
