package io.clusterapi.workload.etcd;

import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadException.Problem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Reads the serving certificate of a Node's API server. kubeadm creates all certificates of a Node
 * together, so they expire together.
 */
public final class ApiServerCertificate {
  private final EtcdTunnels tunnels;
  private final Duration timeout;

  public ApiServerCertificate(EtcdTunnels tunnels, Duration timeout) {
    this.tunnels = tunnels;
    this.timeout = timeout;
  }

  /**
   * Reads when the certificate expires.
   *
   * @throws WorkloadException UNREACHABLE when the API server does not answer
   */
  public Instant readExpiry(String nodeName) {
    return tunnels.use(nodeName, tunnel -> readExpiry(nodeName, tunnel));
  }

  private Instant readExpiry(String nodeName, EtcdTunnels.Tunnel tunnel) {
    try (tunnel;
        Socket socket = new Socket()) {
      int millis = Math.toIntExact(timeout.toMillis());
      socket.connect(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), tunnel.localPort()), millis);
      socket.setSoTimeout(millis);
      try (SSLSocket tls =
          (SSLSocket)
              context()
                  .getSocketFactory()
                  .createSocket(socket, "localhost", tunnel.localPort(), true)) {
        tls.startHandshake();
        X509Certificate certificate = (X509Certificate) tls.getSession().getPeerCertificates()[0];
        return certificate.getNotAfter().toInstant();
      }
    } catch (IOException e) {
      throw new WorkloadException(
          Problem.UNREACHABLE,
          "read the certificate of the API server on " + nodeName + ": " + e.getMessage());
    }
  }

  private static SSLContext context() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {new AnyCertificate()}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java has no TLS", e);
    }
  }

  /** Trusts any certificate, also an expired one. This is safe because no request is sent. */
  private static final class AnyCertificate extends X509ExtendedTrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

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
