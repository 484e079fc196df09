package io.clusterapi.certificates;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/** Finds the CA that a client would have to trust for a chain. It validates nothing else. */
public final class Signers {
  private Signers() {}

  /** The first candidate that has signed a certificate of the chain. */
  public static Optional<X509Certificate> find(
      List<X509Certificate> chain, List<X509Certificate> candidates) {
    return candidates.stream()
        .filter(candidate -> chain.stream().anyMatch(signed -> hasSigned(candidate, signed)))
        .findFirst();
  }

  private static boolean hasSigned(X509Certificate signer, X509Certificate signed) {
    try {
      signed.verify(signer.getPublicKey());
      return true;
    } catch (GeneralSecurityException _) {
      return false;
    }
  }
}
