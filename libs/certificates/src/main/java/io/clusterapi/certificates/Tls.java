package io.clusterapi.certificates;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.List;
import javax.crypto.spec.PBEParameterSpec;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** Hands certificates and keys to the JDK's TLS. */
public final class Tls {
  // The key store exists only in memory, but Java requires a password for its entries.
  private static final char[] NO_PASSWORD = new char[0];

  /** The JDK would hash that password 10,000 times to store a key, and again to read it. */
  private static final KeyStore.PasswordProtection UNSTRETCHED =
      new KeyStore.PasswordProtection(
          NO_PASSWORD, "PBEWithHmacSHA256AndAES_256", new PBEParameterSpec(new byte[16], 1));

  private Tls() {}

  /** Trusts these authorities and no others. */
  public static X509ExtendedTrustManager trustManager(List<X509Certificate> authorities) {
    try {
      KeyStore store = emptyStore();
      for (X509Certificate authority : authorities) {
        store.setCertificateEntry("ca-" + store.size(), authority);
      }
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(store);
      return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("The JDK cannot hold certificates", e);
    }
  }

  /** Presents the certificates of one PEM text with the key of another. */
  public static KeyManager[] keyManagers(String chainPem, String keyPem) {
    List<X509Certificate> chain = Pem.certificates(chainPem);
    return keyManagers(chain, Pem.privateKey(keyPem, chain.getFirst().getPublicKey()));
  }

  /** Presents a chain, whose first certificate belongs to the key. */
  public static KeyManager[] keyManagers(List<X509Certificate> chain, PrivateKey key) {
    try {
      KeyStore store = emptyStore();
      store.setEntry(
          "own",
          new KeyStore.PrivateKeyEntry(key, chain.toArray(X509Certificate[]::new)),
          UNSTRETCHED);
      KeyManagerFactory factory =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      factory.init(store, NO_PASSWORD);
      return factory.getKeyManagers();
    } catch (GeneralSecurityException | IOException _) {
      throw new PkiException(
          "the certificates do not form a chain: each must be signed by the next");
    }
  }

  /**
   * A key store accepts the key of another certificate, and every handshake then fails.
   *
   * @throws PkiException unless the key belongs to the first certificate
   */
  public static void requireMatchingKey(String chainPem, String keyPem) {
    PublicKey certified = Pem.certificate(chainPem).getPublicKey();
    PrivateKey key = Pem.privateKey(keyPem, certified);
    if (!isPair(certified, key)) {
      throw new PkiException("the private key does not match the certificate");
    }
  }

  private static boolean isPair(PublicKey certified, PrivateKey key) {
    if (certified instanceof RSAKey one && key instanceof RSAKey other) {
      return one.getModulus().equals(other.getModulus());
    }
    try {
      Signature signature =
          Signature.getInstance(
              key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : key.getAlgorithm());
      signature.initSign(key);
      signature.update(certified.getEncoded());
      byte[] signed = signature.sign();
      signature.initVerify(certified);
      signature.update(certified.getEncoded());
      return signature.verify(signed);
    } catch (GeneralSecurityException _) {
      return false;
    }
  }

  /** A context that presents a certificate and trusts only the given authorities; all are PEM. */
  public static SSLContext context(String authorities, String chain, String key) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          keyManagers(chain, key),
          new TrustManager[] {trustManager(Pem.certificates(authorities))},
          null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("The JDK has no TLS", e);
    }
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }
}
