package io.clusterapi.gateway.access;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/**
 * The accepted OpenID Connect issuer, and how its tokens map to users. The names follow Kubernetes'
 * {@code --oidc-*} flags.
 *
 * @param issuer {@code capi.oidc.issuer}: the {@code iss} of every token
 * @param clientId {@code capi.oidc.client-id}: a value that every token must have in {@code aud}
 * @param cliClientId {@code capi.oidc.cli-client-id}: another such value, for the command line
 * @param keysUrl {@code capi.oidc.jwks-url}: the address of the issuer's keys; empty to ask the
 *     issuer's discovery document
 * @param caFile {@code capi.oidc.ca-file}: PEM file of the authority of the issuer's certificate;
 *     empty for the JDK's authorities
 * @param usernameClaim {@code capi.oidc.username-claim}
 * @param usernamePrefix {@code capi.oidc.username-prefix}: in front of every name, so that no
 *     issuer can name a user of the tokens file or of a certificate
 * @param groupsClaim {@code capi.oidc.groups-claim}: one group or a list of them
 * @param groupsPrefix {@code capi.oidc.groups-prefix}: in front of every group, so that no issuer
 *     can put a user into {@code capi:admins}
 */
public record OidcSettings(
    String issuer,
    String clientId,
    Optional<String> cliClientId,
    Optional<String> keysUrl,
    Optional<String> caFile,
    String usernameClaim,
    String usernamePrefix,
    String groupsClaim,
    String groupsPrefix) {

  private static final String PREFIX = "capi.oidc.";

  /** The value of a prefix setting that turns the prefix off. */
  private static final String NONE = "-";

  /**
   * @throws IllegalStateException with the key that is missing or wrong
   */
  public OidcSettings {
    if (clientId.isBlank()) {
      throw new IllegalStateException(
          "capi.oidc.client-id is not set, but capi.oidc.issuer requires it: set it to the ID of"
              + " the client that tokens are issued to");
    }
    checkAddress("capi.oidc.issuer", issuer);
    keysUrl.ifPresent(url -> checkAddress("capi.oidc.jwks-url", url));
  }

  /** Reads {@code capi.oidc.*}; empty when no issuer is set. */
  public static Optional<OidcSettings> read(Config config) {
    return readText(config, PREFIX + "issuer")
        .map(issuer ->
            new OidcSettings(
                issuer,
                readText(config, PREFIX + "client-id").orElse(""),
                readText(config, PREFIX + "cli-client-id"),
                readText(config, PREFIX + "jwks-url"),
                readText(config, PREFIX + "ca-file"),
                readText(config, PREFIX + "username-claim").orElse("sub"),
                prefix(readText(config, PREFIX + "username-prefix").orElse("oidc:")),
                readText(config, PREFIX + "groups-claim").orElse("groups"),
                prefix(readText(config, PREFIX + "groups-prefix").orElse("oidc:"))));
  }

  /** A token must be issued to one of these clients. */
  List<String> audiences() {
    return Stream.concat(Stream.of(clientId), cliClientId.stream()).distinct().toList();
  }

  private static Optional<String> readText(Config config, String key) {
    return config.getOptionalValue(key, String.class).filter(value -> !value.isBlank());
  }

  private static String prefix(String text) {
    return text.equals(NONE) ? "" : text;
  }

  /**
   * Demands TLS: an attacker who replaces the keys could sign any token.
   *
   * @throws IllegalStateException with the key, if the text is no such address
   */
  public static void checkAddress(String key, String text) {
    URI address;
    try {
      address = URI.create(text);
    } catch (IllegalArgumentException _) {
      throw new IllegalStateException(key + ": expected https://HOST/..., found \"" + text + "\"");
    }
    boolean loopback =
        "http".equals(address.getScheme())
            && address.getHost() != null
            && (address.getHost().startsWith("127.") || address.getHost().equals("localhost"));
    if (!loopback && !("https".equals(address.getScheme()) && address.getHost() != null)) {
      throw new IllegalStateException(
          key
              + ": expected https://HOST/... (http only for this machine's own"
              + " addresses), found \""
              + text
              + "\"");
    }
  }
}
