package io.clusterapi.vsphere.cloud.client;

import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.net.TrustOptions;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.Locale;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Checks a vCenter's certificate against a thumbprint or the trusted authorities. */
final class Certificates {
  private Certificates() {}

  /**
   * @param thumbprint hexadecimal bytes with colons, of SHA-1 or SHA-256; empty to trust the JDK's
   *     authorities
   */
  static void trust(HttpClientOptions options, String thumbprint, boolean verify) {
    if (!thumbprint.isEmpty() || !verify) {
      options.setTrustOptions(TrustOptions.wrap(new Pinned(thumbprint))).setVerifyHost(false);
    }
  }

  /** Compares the certificate itself; its name and issuer do not matter. */
  private static final class Pinned extends X509ExtendedTrustManager {
    private final String wanted;

    Pinned(String thumbprint) {
      wanted = thumbprint.replace(":", "").toLowerCase(Locale.ROOT);
    }

    private void check(X509Certificate[] chain) throws CertificateException {
      if (wanted.isEmpty()) {
        return;
      }
      try {
        String algorithm = wanted.length() == 40 ? "SHA-1" : "SHA-256";
        byte[] digest = MessageDigest.getInstance(algorithm).digest(chain[0].getEncoded());
        if (!HexFormat.of().formatHex(digest).equals(wanted)) {
          throw new CertificateException("the certificate does not match the thumbprint");
        }
      } catch (GeneralSecurityException e) {
        throw new CertificateException(e);
      }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      throw new CertificateException("client certificates are not accepted");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      throw new CertificateException("client certificates are not accepted");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      throw new CertificateException("client certificates are not accepted");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
