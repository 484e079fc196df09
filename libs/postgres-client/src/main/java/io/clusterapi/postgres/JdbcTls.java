package io.clusterapi.postgres;

import io.clusterapi.certificates.Tls;
import io.clusterapi.schemas.kafka.PemFiles;
import io.clusterapi.text.TextFiles;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Properties;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.postgresql.PGProperty;
import org.postgresql.ssl.WrappedFactory;

/**
 * TLS of the JDBC driver, which migrations use, with the files the pool takes. The driver's own way
 * wants another form of key, and refuses files that others may read, as those of a mounted Secret.
 */
public final class JdbcTls extends WrappedFactory {
  /**
   * Called by the driver.
   *
   * @param properties of the connection
   */
  public JdbcTls(Properties properties) throws GeneralSecurityException {
    String ca = PGProperty.SSL_ROOT_CERT.getOrDefault(properties);
    String certificate = PGProperty.SSL_CERT.getOrDefault(properties);
    String key = PGProperty.SSL_KEY.getOrDefault(properties);
    boolean verifies =
        TlsMode.of(PGProperty.SSL_MODE.getOrDefault(properties), "sslmode").verifies();
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(
        certificate == null ? null : identity(Path.of(certificate), Path.of(key)),
        verifies ? trusted(ca) : new TrustManager[] {new Anybody()},
        null);
    factory = context.getSocketFactory();
  }

  private static KeyManager[] identity(Path certificate, Path key) {
    List<X509Certificate> chain =
        PemFiles.certificates(TextFiles::read, certificate, "capi.postgres.tls.certificate");
    return Tls.keyManagers(
        chain,
        PemFiles.key(
            TextFiles::read, key, chain.getFirst().getPublicKey(), "capi.postgres.tls.key"));
  }

  /** Null for what the JDK trusts. */
  private static TrustManager[] trusted(String ca) {
    return ca == null
        ? null
        : new TrustManager[] {
          PemFiles.trust(
              PemFiles.certificates(TextFiles::read, Path.of(ca), "capi.postgres.tls.ca"))
        };
  }

  /** For {@code prefer} and {@code require}, which encrypt and do not ask who is there. */
  private static final class Anybody implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
