package io.clusterapi.gateway.tls;

import io.clusterapi.certificates.ReloadedFiles;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.PemKeyCertOptions;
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
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509KeyManager;

/** The gateway's server certificate. Each handshake gets the certificate that is in the files. */
public final class ServingCertificate extends X509ExtendedKeyManager {
  private static final String SEPARATOR = "/";

  /** A numbered version of the files. */
  private record KeyPair(int number, X509KeyManager keys) {}

  private final Supplier<KeyPair> current;

  /**
   * The last two versions. A handshake asks for key and certificate by the same alias, so it gets a
   * matching pair even if the files change in between.
   */
  private final Map<String, KeyPair> byAlias = new ConcurrentHashMap<>();

  public ServingCertificate(Vertx vertx, Path certificate, Path key) {
    AtomicInteger number = new AtomicInteger();
    this.current =
        new ReloadedFiles<>(
            "capi.gateway.tls.certificate",
            List.of(certificate, key),
            texts -> {
              X509KeyManager keys = read(vertx, texts.get(0), texts.get(1));
              return new KeyPair(number.incrementAndGet(), keys);
            });
  }

  private static X509KeyManager read(Vertx vertx, String certificate, String key) throws Exception {
    PemKeyCertOptions pem =
        new PemKeyCertOptions()
            .setCertValue(Buffer.buffer(certificate))
            .setKeyValue(Buffer.buffer(key));
    for (KeyManager manager : pem.getKeyManagerFactory(vertx).getKeyManagers()) {
      if (manager instanceof X509KeyManager found) {
        return found;
      }
    }
    throw new IllegalStateException("no key found");
  }

  @Override
  public String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
    return chooseServerAlias(type, issuers, null);
  }

  @Override
  public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
    KeyPair now = current.get();
    String alias = now.keys().chooseServerAlias(type, issuers, socket);
    if (alias == null) {
      return null;
    }
    String numbered = now.number() + SEPARATOR + alias;
    if (byAlias.put(numbered, now) == null) {
      byAlias.values().removeIf(pair -> pair.number() < now.number() - 1);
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
