package io.clusterapi.gateway.access;

import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.PemException;
import io.clusterapi.certificates.Tls;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import javax.net.ssl.X509TrustManager;

/** Certificate authorities whose client certificates are trusted. */
public final class Authorities {
  public static final Authorities NONE = new Authorities(List.of(), null);

  private final List<X509Certificate> certificates;
  private final X509TrustManager verifier;

  /** Certificates in use whose chains were verified, so that each connection is verified once. */
  private final Set<X509Certificate> verified =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private Authorities(List<X509Certificate> certificates, X509TrustManager verifier) {
    this.certificates = certificates;
    this.verifier = verifier;
  }

  /**
   * Reads certificates.
   *
   * @param pem a blank text gives no authority
   * @throws CertificateException when it cannot be read
   */
  public static Authorities parse(String pem) throws CertificateException {
    if (pem.isBlank()) {
      return NONE;
    }
    try {
      List<X509Certificate> certificates = Pem.certificates(pem);
      return new Authorities(certificates, Tls.trustManager(certificates));
    } catch (PemException e) {
      throw new CertificateException(e.getMessage(), e);
    }
  }

  public List<X509Certificate> certificates() {
    return certificates;
  }

  /**
   * Whether a client certificate, the first of a chain, is valid and signed by these authorities.
   */
  public boolean vouchFor(List<X509Certificate> chain) {
    if (verifier == null || chain.isEmpty()) {
      return false;
    }
    X509Certificate certificate = chain.getFirst();
    try {
      certificate.checkValidity();
    } catch (CertificateExpiredException | CertificateNotYetValidException _) {
      return false;
    }
    return verified.contains(certificate) || verify(chain);
  }

  private boolean verify(List<X509Certificate> chain) {
    try {
      verifier.checkClientTrusted(
          chain.toArray(X509Certificate[]::new), chain.getFirst().getPublicKey().getAlgorithm());
      verified.add(chain.getFirst());
      return true;
    } catch (CertificateException _) {
      return false;
    }
  }
}
