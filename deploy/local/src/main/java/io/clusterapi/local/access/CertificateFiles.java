package io.clusterapi.local.access;

import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.PkiException;
import io.clusterapi.certificates.Tls;
import io.clusterapi.schemas.WrongSetting;
import io.clusterapi.schemas.kafka.PemFiles;
import io.clusterapi.text.TextFiles;
import java.io.CharConversionException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A server certificate and its key, as PEM files. Each check throws {@link WrongSetting}. */
public record CertificateFiles(Path certificate, Path key) {
  public static final String CERTIFICATE = "capi.gateway.tls.certificate";
  public static final String KEY = "capi.gateway.tls.key";

  private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;

  /** Checks that the gateway can load the pair. */
  public void checkPair() {
    String chain = readText(CERTIFICATE, certificate);
    String privateKey = readText(KEY, key);
    try {
      Tls.requireMatchingKey(chain, privateKey);
      Tls.keyManagers(chain, privateKey);
    } catch (PkiException e) {
      throw new WrongSetting(
          "%s (%s) and %s (%s) cannot be used: %s. Give the server's certificate, followed by its intermediate CAs, and its unencrypted key."
              .formatted(CERTIFICATE, certificate, KEY, key, e.getMessage()));
    }
  }

  /** Checks that clients of the external URL will accept the certificate. */
  public void checkFor(URI url, Optional<Path> caFile, Instant now) {
    String host = AccessSettings.certificateName(url);
    if (AccessSettings.isLoopback(url)) {
      throw invalid(
          ("would not be served, because the gateway always uses its own certificate for %s."
                  + " Set %s to a URL with another host")
              .formatted(host, AccessSettings.URL));
    }
    if (!covers(host)) {
      List<String> names = Stream.concat(names(DNS_NAME), names(IP_ADDRESS)).toList();
      throw invalid(
          "%s, but %s has the host %s. Get a certificate for that name, or correct the URL"
              .formatted(
                  names.isEmpty()
                      ? "has no subject alternative name"
                      : "is for " + String.join(", ", names),
                  AccessSettings.URL,
                  host));
    }
    X509Certificate leaf = chain().getFirst();
    Instant from = leaf.getNotBefore().toInstant();
    Instant until = leaf.getNotAfter().toInstant();
    if (now.isBefore(from) || now.isAfter(until)) {
      throw invalid(
          "is valid only from %s to %s. Renew it, or correct the server's clock"
              .formatted(from, until));
    }
    if (!isForServers(leaf)) {
      throw invalid("lacks the extended key usage serverAuth. Get a server certificate");
    }
    if (caFile.isPresent()
        && !isTrustedBy(readCertificates(AccessSettings.CA_FILE, caFile.get()))) {
      throw invalid(
          ("is not signed by a CA in %s (%s)."
                  + " Append the intermediate CAs to the certificate, or specify the CA that signed it")
              .formatted(AccessSettings.CA_FILE, caFile.get()));
    }
  }

  /** Matches as clients do: a wildcard stands for one label, and the common name does not count. */
  public boolean covers(String host) {
    if (host.matches("[0-9.]+|.*:.*")) {
      return names(IP_ADDRESS).anyMatch(host::equals);
    }
    String wildcard = host.replaceFirst("^[^.]+\\.", "*.");
    return names(DNS_NAME)
        .anyMatch(name -> name.equalsIgnoreCase(host) || name.equalsIgnoreCase(wildcard));
  }

  public boolean isTrustedBy(List<X509Certificate> cas) {
    try {
      Tls.trustManager(cas).checkServerTrusted(chain().toArray(X509Certificate[]::new), "UNKNOWN");
      return true;
    } catch (CertificateException _) {
      return false;
    }
  }

  /** The self-signed end of the chain, if the file includes it. */
  public Optional<X509Certificate> root() {
    List<X509Certificate> chain = chain();
    return Optional.of(chain.getLast())
        .filter(last -> last.getSubjectX500Principal().equals(last.getIssuerX500Principal()));
  }

  /** The certificates in the file of a setting. */
  public static List<X509Certificate> readCertificates(String setting, Path file) {
    try {
      return Pem.certificates(readText(setting, file));
    } catch (PkiException e) {
      throw new WrongSetting(
          "%s: %s: %s. Specify a PEM file that contains certificates."
              .formatted(setting, file, e.getMessage()));
    }
  }

  private List<X509Certificate> chain() {
    return readCertificates(CERTIFICATE, certificate);
  }

  private Stream<String> names(int type) {
    try {
      return Stream.ofNullable(chain().getFirst().getSubjectAlternativeNames())
          .flatMap(Collection::stream)
          .filter(name -> name.get(0).equals(type))
          .map(name -> (String) name.get(1));
    } catch (CertificateException _) {
      throw invalid("has unreadable subject alternative names. Get another certificate");
    }
  }

  private static boolean isForServers(X509Certificate leaf) {
    try {
      return leaf.getExtendedKeyUsage() == null || leaf.getExtendedKeyUsage().contains(SERVER_AUTH);
    } catch (CertificateException _) {
      return false;
    }
  }

  private static String readText(String setting, Path file) {
    try {
      return TextFiles.read(file);
    } catch (CharConversionException e) {
      throw new WrongSetting(
          "%s: %s is binary (DER, PKCS #12), or neither UTF-8 nor UTF-16 with a byte order mark. Convert it to PEM in UTF-8."
              .formatted(setting, file),
          e);
    } catch (IOException e) {
      throw PemFiles.unreadable(setting, file, e);
    }
  }

  private WrongSetting invalid(String problem) {
    return new WrongSetting("%s: %s %s.".formatted(CERTIFICATE, certificate, problem));
  }
}
