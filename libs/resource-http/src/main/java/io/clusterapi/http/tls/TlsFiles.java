package io.clusterapi.http.tls;

import io.clusterapi.failure.HealthIndicator;
import io.clusterapi.schemas.WrongSetting;
import io.clusterapi.schemas.kafka.PemFiles;
import io.clusterapi.text.TextFiles;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jboss.logging.Logger;

/**
 * Certificate, key and authority of this process. Handshakes take renewed files, so that nothing
 * has to be started again.
 */
final class TlsFiles {
  private static final Logger LOG = Logger.getLogger(TlsFiles.class);
  private static final Duration LOOK_AGAIN = Duration.ofSeconds(5);
  private static final String ALIAS = "service";

  private final Path certificate;
  private final Path key;
  private final Path ca;
  private final LongSupplier nanoTime;
  private volatile Loaded loaded;
  private volatile long looked;
  private volatile boolean unusable;

  private record Loaded(
      X509Certificate[] chain, PrivateKey key, X509ExtendedTrustManager trust, String version) {}

  /**
   * @throws WrongSetting when a file cannot be used
   */
  TlsFiles(Path certificate, Path key, Path ca, LongSupplier nanoTime) {
    this.certificate = certificate;
    this.key = key;
    this.ca = ca;
    this.nanoTime = nanoTime;
    this.loaded = load(version());
    this.looked = nanoTime.getAsLong();
  }

  private Loaded load(String version) {
    List<X509Certificate> chain =
        PemFiles.certificates(TextFiles::read, certificate, InternalTls.CERTIFICATE);
    PrivateKey privateKey =
        PemFiles.key(TextFiles::read, key, chain.getFirst().getPublicKey(), InternalTls.KEY);
    requirePair(privateKey, chain.getFirst());
    return new Loaded(
        chain.toArray(X509Certificate[]::new),
        privateKey,
        PemFiles.trust(PemFiles.certificates(TextFiles::read, ca, InternalTls.CA)),
        version);
  }

  private void requirePair(PrivateKey privateKey, X509Certificate of) {
    try {
      Signature signature =
          Signature.getInstance(
              privateKey.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA");
      signature.initSign(privateKey);
      byte[] signed = signature.sign();
      signature.initVerify(of.getPublicKey());
      if (signature.verify(signed)) {
        return;
      }
    } catch (GeneralSecurityException _) {
      // The same as a wrong signature.
    }
    throw new WrongSetting(
        "%s: the key in %s does not match the certificate in %s."
            .formatted(InternalTls.KEY, key, certificate));
  }

  /** Differs once a file was replaced, also behind a symbolic link as in a mounted Secret. */
  private String version() {
    StringBuilder text = new StringBuilder();
    for (Path file : List.of(certificate, key, ca)) {
      try {
        text.append(file.toRealPath()).append(Files.getLastModifiedTime(file).toMillis());
      } catch (IOException _) {
        text.append("missing");
      }
    }
    return text.toString();
  }

  private Loaded now() {
    Loaded known = loaded;
    if (nanoTime.getAsLong() - looked < LOOK_AGAIN.toNanos()) {
      return known;
    }
    synchronized (this) {
      looked = nanoTime.getAsLong();
      String version = version();
      if (!version.equals(loaded.version())) {
        try {
          loaded = load(version);
          LOG.info("the TLS certificates for connections between services were renewed");
        } catch (WrongSetting e) {
          // Perhaps one of three files is written, and the others are about to be.
          LOG.warnf("the renewed certificates are not used yet: %s", e.getMessage());
        }
      }
      unusable = !version.equals(loaded.version());
      return loaded;
    }
  }

  Optional<HealthIndicator.Trouble> trouble() {
    now();
    return unusable
        ? Optional.of(
            new HealthIndicator.Trouble(
                InternalTls.CERTIFICATE,
                "The service still uses its earlier certificate, because the files in"
                    + " capi.internal.tls.* cannot be used; see the log for the cause."
                    + " Fix the files before you restart the service."))
        : Optional.empty();
  }

  X509ExtendedKeyManager keys() {
    return new Keys();
  }

  X509ExtendedTrustManager trust() {
    return new Trust();
  }

  /** Shows the one certificate to everybody. */
  private final class Keys extends X509ExtendedKeyManager {
    @Override
    public String chooseEngineClientAlias(String[] types, Principal[] issuers, SSLEngine engine) {
      return ALIAS;
    }

    @Override
    public String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
      return isOfType(type) ? ALIAS : null;
    }

    @Override
    public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
      return ALIAS;
    }

    @Override
    public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
      return isOfType(type) ? ALIAS : null;
    }

    private boolean isOfType(String type) {
      return now().key().getAlgorithm().equals(type);
    }

    @Override
    public String[] getClientAliases(String type, Principal[] issuers) {
      return new String[] {ALIAS};
    }

    @Override
    public String[] getServerAliases(String type, Principal[] issuers) {
      return new String[] {ALIAS};
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return now().chain().clone();
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      return now().key();
    }
  }

  private final class Trust extends X509ExtendedTrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      now().trust().checkClientTrusted(chain, type, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      now().trust().checkServerTrusted(chain, type, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      now().trust().checkClientTrusted(chain, type, engine);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      now().trust().checkServerTrusted(chain, type, engine);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      now().trust().checkClientTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      now().trust().checkServerTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return now().trust().getAcceptedIssuers();
    }
  }
}
