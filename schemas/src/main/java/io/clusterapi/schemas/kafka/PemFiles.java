package io.clusterapi.schemas.kafka;

import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.PemException;
import io.clusterapi.certificates.Tls;
import io.clusterapi.schemas.WrongSetting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.X509ExtendedTrustManager;

/** Certificates and keys from PEM files, as the JDK's own TLS takes them. */
public final class PemFiles {
  private PemFiles() {}

  /**
   * Reads one certificate or several.
   *
   * @param setting the key of the setting that names the file, for the message
   * @throws WrongSetting when the file cannot be read or has none
   */
  public static List<X509Certificate> certificates(Path file, String setting) {
    try {
      return Pem.certificates(read(file, setting));
    } catch (PemException e) {
      throw new WrongSetting(
          "%s: %s has no certificate; it needs -----BEGIN CERTIFICATE-----."
              .formatted(setting, file));
    }
  }

  /**
   * Reads a private key.
   *
   * @param certified what its certificate is for
   * @param setting as for {@link #certificates}
   * @throws WrongSetting when the file cannot be read or has no key of that kind
   */
  public static PrivateKey key(Path file, PublicKey certified, String setting) {
    try {
      return Pem.privateKey(read(file, setting), certified);
    } catch (PemException e) {
      if (e.problem() != PemException.Problem.OTHER_ALGORITHM) {
        throw PemKey.refusal(e, setting);
      }
      throw new WrongSetting(
          "%s: the key in %s is not that of the certificate, which has an %s key."
              .formatted(setting, file, certified.getAlgorithm()),
          e);
    }
  }

  /** Trusts these authorities and no others. */
  public static X509ExtendedTrustManager trust(List<X509Certificate> authorities) {
    return Tls.trustManager(authorities);
  }

  private static String read(Path file, String setting) {
    try {
      // Comments between the blocks may have any encoding.
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new WrongSetting(
          "%s: cannot read %s (%s).".formatted(setting, file, e.getClass().getSimpleName()), e);
    }
  }
}
