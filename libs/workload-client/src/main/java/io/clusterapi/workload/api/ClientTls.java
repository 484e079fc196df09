package io.clusterapi.workload.api;

import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.Tls;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * TLS with the credentials of a kubeconfig. Only a handshake needs the key and the authorities, and
 * a link lives for days. So they are kept as text, which is a fraction of their parsed size.
 */
final class ClientTls {
  private ClientTls() {}

  /**
   * All texts are PEM, and null if the kubeconfig has none.
   *
   * @param authorities as in client-go, the machine's authorities count only without these
   * @throws RuntimeException if a text is unreadable; its message may quote the key
   */
  static SSLContext context(String authorities, boolean insecure, String chain, String key) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          chain == null || key == null ? null : new KeyManager[] {new Identity(chain, key)},
          new TrustManager[] {new Trust(authorities, insecure)},
          null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("The JDK has no TLS", e);
    }
  }

  /** A value that is parsed at once, to check it. The first handshake takes that result away. */
  private static final class Parsed<T> {
    private final Supplier<T> parser;
    private final AtomicReference<T> first;

    Parsed(Supplier<T> parser) {
      this.parser = parser;
      this.first = new AtomicReference<>(parser.get());
    }

    T get() {
      T value = first.getAndSet(null);
      return value == null ? parser.get() : value;
    }
  }

  static final class Trust extends X509ExtendedTrustManager {
    private final Parsed<X509ExtendedTrustManager> manager;

    Trust(String authorities, boolean insecure) {
      manager =
          new Parsed<>(() ->
              authorities == null || insecure
                  ? withoutAuthorities(insecure)
                  : Tls.trustManager(Pem.certificates(authorities)));
    }

    private static X509ExtendedTrustManager withoutAuthorities(boolean insecure) {
      try {
        return (X509ExtendedTrustManager)
            SSLUtils.trustManagers(null, null, insecure, null, null)[0];
      } catch (GeneralSecurityException | IOException e) {
        throw new IllegalStateException("The JDK's CA certificates cannot be read", e);
      }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      manager.get().checkServerTrusted(chain, type, engine);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      manager.get().checkServerTrusted(chain, type, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      manager.get().checkServerTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      throw new CertificateException("this context is for clients");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return manager.get().getAcceptedIssuers();
    }
  }

  static final class Identity extends X509ExtendedKeyManager {
    private static final String ALIAS = "client";

    /** The TLS session holds the parsed chain anyway. */
    private final List<X509Certificate> chain;

    private final Parsed<PrivateKey> key;

    Identity(String chainPem, String keyPem) {
      chain = Pem.certificates(chainPem);
      key = new Parsed<>(() -> Pem.privateKey(keyPem, chain.getFirst().getPublicKey()));
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
      boolean accepted =
          issuers == null
              || issuers.length == 0
              || chain.stream()
                  .map(X509Certificate::getIssuerX500Principal)
                  .anyMatch(Arrays.asList(issuers)::contains);
      return accepted && chain.getFirst().getPublicKey().getAlgorithm().equals(keyType)
          ? new String[] {ALIAS}
          : null;
    }

    @Override
    public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
      return Arrays.stream(keyTypes).anyMatch(type -> getClientAliases(type, issuers) != null)
          ? ALIAS
          : null;
    }

    @Override
    public String chooseEngineClientAlias(
        String[] keyTypes, Principal[] issuers, SSLEngine engine) {
      return chooseClientAlias(keyTypes, issuers, null);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return chain.toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      return key.get();
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
      return null;
    }

    @Override
    public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
      return null;
    }
  }
}
