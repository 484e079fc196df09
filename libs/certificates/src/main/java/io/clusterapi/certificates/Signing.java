package io.clusterapi.certificates;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Signs certificates with the algorithm that fits the issuer's key. */
public final class Signing {
  private Signing() {}

  /**
   * Signs a certificate.
   *
   * @throws PkiException when the issuer's key is neither RSA nor EC
   */
  public static X509Certificate sign(
      X509v3CertificateBuilder certificate, PrivateKey issuerKey, PublicKey issuerPublicKey)
      throws GeneralSecurityException {
    try {
      var signer = new JcaContentSignerBuilder(algorithm(issuerPublicKey)).build(issuerKey);
      return new JcaX509CertificateConverter().getCertificate(certificate.build(signer));
    } catch (OperatorCreationException e) {
      throw new GeneralSecurityException(e);
    }
  }

  private static String algorithm(PublicKey key) {
    if (key instanceof RSAPublicKey) {
      return "SHA256withRSA";
    }
    if (key instanceof ECPublicKey ec) {
      return ec.getParams().getOrder().bitLength() > 256 ? "SHA384withECDSA" : "SHA256withECDSA";
    }
    throw new PkiException("a CA key must be RSA or EC, found " + key.getAlgorithm());
  }
}
