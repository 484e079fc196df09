package io.clusterapi.embedded.broker;

import io.clusterapi.certificates.ServingCertificate;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import org.apache.kafka.common.security.auth.SslEngineFactory;

/** TLS for the external listener. Kafka's own factory does not notice a replaced certificate. */
public final class ReloadingSslEngines implements SslEngineFactory {
  private SSLContext context;

  @Override
  public void configure(Map<String, ?> settings) {
    ServingCertificate certificate =
        new ServingCertificate(
            "capi.gateway.tls.certificate",
            Path.of((String) settings.get("external.certificate.file")),
            Path.of((String) settings.get("external.key.file")));
    try {
      context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {certificate}, new TrustManager[0], null);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("The JDK has no TLS", e);
    }
  }

  @Override
  public SSLEngine createServerSslEngine(String host, int port) {
    SSLEngine engine = context.createSSLEngine(host, port);
    engine.setUseClientMode(false);
    return engine;
  }

  @Override
  public SSLEngine createClientSslEngine(String host, int port, String identification) {
    throw new UnsupportedOperationException("The broker never calls its external listener");
  }

  @Override
  public boolean shouldBeRebuilt(Map<String, Object> settings) {
    return false;
  }

  @Override
  public Set<String> reconfigurableConfigs() {
    return Set.of();
  }

  @Override
  public KeyStore keystore() {
    return null;
  }

  @Override
  public KeyStore truststore() {
    return null;
  }

  @Override
  public void close() {}
}
