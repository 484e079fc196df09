package io.clusterapi.certificates;

import java.net.Socket;
import java.nio.file.Path;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509KeyManager;

/** A server's certificate. Each handshake gets the certificate that is in the files. */
public final class ServingCertificate extends X509ExtendedKeyManager {
  private static final String SEPARATOR = "/";

  private static final Pattern LOOPBACK =
      Pattern.compile("localhost|127\\.0\\.0\\.1|::1|0(:0){6}:1");

  /** A numbered version of the files of a setting. */
  private record KeyPair(String setting, int number, X509KeyManager keys) {}

  private final Supplier<KeyPair> current;
  private final Supplier<KeyPair> loopback;

  /**
   * The last two versions. A handshake asks for key and certificate by the same alias, so it gets a
   * matching pair even if the files change in between.
   */
  private final Map<String, KeyPair> byAlias = new ConcurrentHashMap<>();

  /**
   * @param setting the key that names the certificate, for messages
   */
  public ServingCertificate(String setting, Path certificate, Path key) {
    AtomicInteger number = new AtomicInteger();
    this.current =
        new ReloadedFiles<>(
            setting,
            List.of(certificate, key),
            texts ->
                new KeyPair(setting, number.incrementAndGet(), read(texts.get(0), texts.get(1))));
    this.loopback = current;
  }

  private ServingCertificate(Supplier<KeyPair> current, Supplier<KeyPair> loopback) {
    this.current = current;
    this.loopback = loopback;
  }

  /** The same, with another certificate for clients that call localhost or 127.0.0.1. */
  public ServingCertificate withLoopback(ServingCertificate other) {
    return new ServingCertificate(current, other.current);
  }

  private static X509KeyManager read(String certificate, String key) {
    Tls.requireMatchingKey(certificate, key);
    return (X509KeyManager) Tls.keyManagers(certificate, key)[0];
  }

  /** A client that calls an IP address sends no server name, so its own address decides. */
  private static boolean callsLoopback(SSLEngine engine) {
    List<SNIServerName> names =
        engine.getHandshakeSession() instanceof ExtendedSSLSession session
            ? session.getRequestedServerNames()
            : List.of();
    String host =
        !names.isEmpty() && names.getFirst() instanceof SNIHostName name
            ? name.getAsciiName()
            : engine.getPeerHost();
    return host != null && LOOPBACK.matcher(host).matches();
  }

  @Override
  public String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
    return choose((callsLoopback(engine) ? loopback : current).get(), type, issuers);
  }

  @Override
  public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
    return choose(current.get(), type, issuers);
  }

  private String choose(KeyPair now, String type, Principal[] issuers) {
    String alias = now.keys().chooseServerAlias(type, issuers, null);
    if (alias == null) {
      return null;
    }
    String numbered = now.setting() + now.number() + SEPARATOR + alias;
    if (byAlias.put(numbered, now) == null) {
      byAlias
          .values()
          .removeIf(
              pair -> pair.setting().equals(now.setting()) && pair.number() < now.number() - 1);
    }
    return numbered;
  }

  @Override
  public X509Certificate[] getCertificateChain(String alias) {
    KeyPair pair = byAlias.get(alias);
    return pair == null ? null : pair.keys().getCertificateChain(withoutNumber(alias));
  }

  @Override
  public PrivateKey getPrivateKey(String alias) {
    KeyPair pair = byAlias.get(alias);
    return pair == null ? null : pair.keys().getPrivateKey(withoutNumber(alias));
  }

  private static String withoutNumber(String alias) {
    return alias.substring(alias.indexOf(SEPARATOR) + 1);
  }

  @Override
  public String[] getServerAliases(String type, Principal[] issuers) {
    String alias = chooseServerAlias(type, issuers, null);
    return alias == null ? new String[0] : new String[] {alias};
  }

  @Override
  public String[] getClientAliases(String type, Principal[] issuers) {
    return new String[0];
  }

  @Override
  public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
    return null;
  }
}
