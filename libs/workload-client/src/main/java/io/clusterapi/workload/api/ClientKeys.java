package io.clusterapi.workload.api;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.PemException;
import java.io.IOException;
import java.security.interfaces.ECPrivateKey;
import java.util.Base64;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;

/** fabric8 reads an elliptic key only as SEC 1, and a foreign control plane may write PKCS #8. */
final class ClientKeys {
  private ClientKeys() {}

  /**
   * @param data a kubeconfig's {@code client-key-data}; it stays as it is unless it is elliptic
   */
  static String forFabric8(String data) {
    try {
      String pem = new String(Base64.getMimeDecoder().decode(data), US_ASCII);
      if (!pem.contains("BEGIN PRIVATE KEY")
          || !(Pem.privateKey(pem) instanceof ECPrivateKey key)) {
        return data;
      }
      var sec1 =
          new org.bouncycastle.asn1.sec.ECPrivateKey(
              key.getParams().getOrder().bitLength(),
              key.getS(),
              PrivateKeyInfo.getInstance(key.getEncoded())
                  .getPrivateKeyAlgorithm()
                  .getParameters());
      return Base64.getEncoder()
          .encodeToString(Pem.encode("EC PRIVATE KEY", sec1.getEncoded()).getBytes(US_ASCII));
    } catch (PemException | IllegalArgumentException | IOException unreadable) {
      // The client refuses the key, without quoting it.
      return data;
    }
  }
}
