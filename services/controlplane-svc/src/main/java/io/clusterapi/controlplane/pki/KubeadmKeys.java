package io.clusterapi.controlplane.pki;

import io.clusterapi.certificates.Pem;
import java.io.IOException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPrivateKey;
import org.bouncycastle.asn1.ASN1BitString;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/** Writes private keys as kubeadm does: PKCS #1 for RSA, SEC 1 for EC. */
final class KubeadmKeys {
  private KubeadmKeys() {}

  /**
   * The private key in its algorithm's own form.
   *
   * @param publicKey written beside an EC key, as Go and OpenSSL do
   */
  static String encode(PrivateKey key, PublicKey publicKey) {
    try {
      PrivateKeyInfo info = PrivateKeyInfo.getInstance(key.getEncoded());
      if (key instanceof RSAPrivateKey) {
        return Pem.encode("RSA PRIVATE KEY", info.parsePrivateKey().toASN1Primitive().getEncoded());
      }
      if (key instanceof ECPrivateKey ec && publicKey instanceof ECPublicKey) {
        // The JDK leaves the curve out of the inner structure; Go's x509.ParseECPrivateKey, and so
        // kubeadm, then fails with "unknown elliptic curve".
        ASN1BitString point =
            SubjectPublicKeyInfo.getInstance(publicKey.getEncoded()).getPublicKeyData();
        var sec1 =
            new org.bouncycastle.asn1.sec.ECPrivateKey(
                ec.getParams().getOrder().bitLength(),
                ec.getS(),
                point,
                info.getPrivateKeyAlgorithm().getParameters());
        return Pem.encode("EC PRIVATE KEY", sec1.getEncoded());
      }
    } catch (IOException e) {
      throw new IllegalStateException("A private key of this process cannot be encoded", e);
    }
    throw new IllegalArgumentException(
        "Only RSA and EC keys are supported, found algorithm " + key.getAlgorithm());
  }
}
