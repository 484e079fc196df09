package io.clusterapi.gateway.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Lets clients send any certificate in the handshake, as Kubernetes does. A certificate gives no
 * right by itself: {@code Authentication} verifies its chain for each request, against authorities
 * that may change while a connection lasts, and a stranger gets a 401 that kubectl can show.
 */
public final class AnyClientCertificate extends X509ExtendedTrustManager {
  private final Supplier<List<X509Certificate>> authorities;

  /**
   * @param authorities the handshake names them, and clients choose their certificate by them;
   *     empty for any certificate
   */
  public AnyClientCertificate(Supplier<List<X509Certificate>> authorities) {
    this.authorities = authorities;
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return authorities.get().toArray(X509Certificate[]::new);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) {
    // Authentication verifies it.
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {
    // Authentication verifies it.
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {
    // Authentication verifies it.
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    throw new CertificateException(
        "this trust manager verifies only client certificates, not server certificates");
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    checkServerTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    checkServerTrusted(chain, type);
  }
}
