package io.clusterapi.clusterctl.login;

import io.clusterapi.certificates.Fingerprint;
import io.clusterapi.certificates.Pem;
import io.clusterapi.certificates.PemException;
import io.clusterapi.certificates.Signers;
import io.clusterapi.clusterctl.Failure;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Decides which CA verifies the gateway. An unknown CA needs the user's consent, by its fingerprint
 * or by an answer. With a fingerprint, only that CA counts.
 *
 * @param remembered the CA of an earlier login to this server, as PEM
 * @param expected the value of {@code --ca-fingerprint}
 * @param consent asks the user a question; empty if there is no terminal
 */
public record ServerTrust(
    URI server,
    Optional<String> remembered,
    Optional<Fingerprint> expected,
    Optional<Predicate<String>> consent) {

  /** Returns the CA as PEM; empty if the computer's own authorities verify the server. */
  public Optional<String> establish() {
    if (expected.isPresent()) {
      return Optional.of(pin(expected.get()));
    }
    if (remembered.isPresent() && verifies(remembered)) {
      return remembered;
    }
    if (verifies(Optional.empty())) {
      return Optional.empty();
    }
    X509Certificate authority =
        fetchPresented()
            .findSigner()
            .orElseThrow(() ->
                new LoginApi.Untrusted(
                    server, "this computer does not trust the CA that signed the certificate"));
    Optional<String> pem = Optional.of(Pem.encode(authority));
    check(server, pem);
    approve(authority);
    return pem;
  }

  /** Fails unless the CA verifies the server's certificate and name. */
  public static void check(URI server, Optional<String> authority) {
    LoginApi.trusting(server, authority).describe();
  }

  private boolean verifies(Optional<String> authority) {
    try {
      check(server, authority);
      return true;
    } catch (LoginApi.Untrusted | PemException _) {
      return false;
    }
  }

  /** The CA with this fingerprint, as PEM. Fails unless that CA verifies the server. */
  private String pin(Fingerprint wanted) {
    Presented presented = fetchPresented();
    List<X509Certificate> matching =
        Stream.of(
                presented.offered(),
                presented.chain(),
                parse(remembered.orElse("")),
                systemAuthorities())
            .flatMap(List::stream)
            .filter(candidate -> Fingerprint.of(candidate).equals(wanted))
            .toList();
    String pem =
        Signers.find(presented.chain(), matching)
            .map(Pem::encode)
            .orElseThrow(() ->
                new Failure(
                    "The CA of %s has %s, which does not match --ca-fingerprint."
                        .formatted(
                            server,
                            presented
                                .findSigner()
                                .map(signer -> "the fingerprint " + Fingerprint.of(signer))
                                .orElse("another fingerprint")),
                    "Someone may be intercepting the connection. Check the URL, and ask your administrator."));
    check(server, Optional.of(pem));
    return pem;
  }

  /** What a server claims before anything has verified it. */
  private record Presented(List<X509Certificate> chain, List<X509Certificate> offered) {
    Optional<X509Certificate> findSigner() {
      return Signers.find(chain, offered).or(() -> Signers.find(chain, List.of(chain.getLast())));
    }
  }

  private Presented fetchPresented() {
    ChainReader reader = new ChainReader();
    String offered =
        new LoginApi(server, Optional.of(reader)).describe().path("certificateAuthority").asText();
    return new Presented(reader.chain, parse(offered));
  }

  /** A server need not send the root of a public CA. */
  private static List<X509Certificate> systemAuthorities() {
    try {
      TrustManagerFactory managers =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      managers.init((KeyStore) null);
      return List.of(((X509TrustManager) managers.getTrustManagers()[0]).getAcceptedIssuers());
    } catch (GeneralSecurityException _) {
      return List.of();
    }
  }

  private static List<X509Certificate> parse(String pem) {
    try {
      return Pem.certificates(pem);
    } catch (PemException _) {
      return List.of();
    }
  }

  private void approve(X509Certificate authority) {
    Fingerprint found = Fingerprint.of(authority);
    String finding =
        "%s has a certificate from %s, with the fingerprint %s."
            .formatted(
                server,
                remembered.isPresent()
                    ? "a different CA than at your last login"
                    : "a CA that this computer does not trust",
                found);
    if (consent.isEmpty()
        || !consent
            .get()
            .test(
                finding
                    + "\nCompare it with the fingerprint from your administrator. Trust this CA? [y/N] ")) {
      throw new Failure(
          finding,
          "Get the fingerprint from your administrator, and pass it with --ca-fingerprint.");
    }
  }

  /** Verifies nothing. Its one request fetches a public CA, and sends no secret. */
  private static final class ChainReader extends X509ExtendedTrustManager {
    private volatile List<X509Certificate> chain = List.of();

    @Override
    public void checkServerTrusted(X509Certificate[] presented, String type) {
      chain = List.of(presented);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] presented, String type, Socket socket) {
      checkServerTrusted(presented, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] presented, String type, SSLEngine engine) {
      checkServerTrusted(presented, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] presented, String type)
        throws CertificateException {
      throw new CertificateException("this is a client");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] presented, String type, Socket socket)
        throws CertificateException {
      checkClientTrusted(presented, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] presented, String type, SSLEngine engine)
        throws CertificateException {
      checkClientTrusted(presented, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
