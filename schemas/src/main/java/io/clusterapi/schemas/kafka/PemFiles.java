package io.clusterapi.schemas.kafka;

import io.clusterapi.schemas.WrongSetting;
import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** Certificates and keys from PEM files, as the JDK's own TLS takes them. */
public final class PemFiles {
  /** A block without its end line runs to the end of the text. */
  private static final Pattern CERTIFICATE =
      Pattern.compile("-----BEGIN CERTIFICATE-----(.*?)(?:-----END |\\z)", Pattern.DOTALL);

  private PemFiles() {}

  /**
   * Reads one certificate or several.
   *
   * @param setting the key of the setting that names the file, for the message
   * @throws WrongSetting when the file cannot be read or has none
   */
  public static List<X509Certificate> certificates(FileText text, Path file, String setting) {
    Matcher block = CERTIFICATE.matcher(read(text, file, setting));
    List<X509Certificate> found = new ArrayList<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      while (block.find()) {
        byte[] content = Base64.getDecoder().decode(block.group(1).replaceAll("\\s", ""));
        found.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(content)));
      }
    } catch (CertificateException | IllegalArgumentException _) {
      throw noCertificate(file, setting);
    }
    if (found.isEmpty()) {
      throw noCertificate(file, setting);
    }
    return List.copyOf(found);
  }

  /**
   * Reads a private key.
   *
   * @param certified what its certificate is for
   * @param setting as for {@link #certificates}
   * @throws WrongSetting when the file cannot be read or has no key of that kind
   */
  public static PrivateKey key(FileText text, Path file, PublicKey certified, String setting) {
    byte[] key = PemKey.decode(read(text, file, setting), Optional.of(certified), setting);
    try {
      if (Arrays.equals(algorithm(key, 1), algorithm(certified.getEncoded(), 0))) {
        return KeyFactory.getInstance(certified.getAlgorithm())
            .generatePrivate(new PKCS8EncodedKeySpec(key));
      }
    } catch (GeneralSecurityException | RuntimeException _) {
      // Native providers throw unchecked exceptions for a damaged key.
      throw PemKey.damaged(setting);
    }
    throw new WrongSetting(
        "%s: the key in %s does not match the certificate. Supply the certificate's own %s private key."
            .formatted(setting, file, certified.getAlgorithm()));
  }

  /** Trusts these authorities and no others. */
  public static X509ExtendedTrustManager trust(List<X509Certificate> authorities) {
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (X509Certificate authority : authorities) {
        store.setCertificateEntry("ca-" + store.size(), authority);
      }
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(store);
      return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("The JDK cannot hold certificates", e);
    }
  }

  /** The identifier of a key's algorithm, which stands in the given field of the key. */
  private static byte[] algorithm(byte[] key, int field) {
    return Der.child(Der.child(key, field), 0);
  }

  private static WrongSetting noCertificate(Path file, String setting) {
    return new WrongSetting(
        "%s: %s has no certificate; it needs -----BEGIN CERTIFICATE-----."
            .formatted(setting, file));
  }

  private static String read(FileText text, Path file, String setting) {
    try {
      return text.read(file);
    } catch (IOException e) {
      throw unreadable(setting, file, e);
    }
  }

  public static WrongSetting unreadable(String setting, Path file, IOException failure) {
    String why =
        Files.notExists(file)
            ? "there is no such file"
            : Files.isReadable(file) ? "it is not a text file" : "permission denied";
    return new WrongSetting(
        "%s: cannot read %s (%s)."
            .formatted(
                setting,
                file,
                failure instanceof CharConversionException ? failure.getMessage() : why),
        failure);
  }
}
