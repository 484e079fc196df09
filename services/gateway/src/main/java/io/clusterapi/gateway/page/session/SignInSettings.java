package io.clusterapi.gateway.page.session;

import io.clusterapi.failure.PlainWords;
import io.clusterapi.gateway.access.OidcSettings;
import io.clusterapi.gateway.access.SameOrigin;
import io.clusterapi.text.TextFiles;
import io.vertx.core.http.HttpServerRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of the sign-in.
 *
 * @param url {@code capi.page.url}: the page's address; empty for the address of each request
 * @param sessionLife {@code capi.page.session-life}
 * @param scopes {@code capi.oidc.scopes}
 * @param clientSecretFile {@code capi.oidc.client-secret-file}; empty for a public client
 */
public record SignInSettings(
    Optional<String> url,
    Duration sessionLife,
    Optional<OidcSettings> issuer,
    String scopes,
    Optional<Path> clientSecretFile,
    CommandLineSettings commandLine) {

  /**
   * @throws IllegalStateException with the key that is wrong
   */
  public SignInSettings {
    url = url.map(text -> parseUrl("capi.page.url", text));
    if (sessionLife.compareTo(Duration.ofMinutes(1)) < 0) {
      throw new IllegalStateException(
          "capi.page.session-life: expected a minute or more, found " + sessionLife);
    }
    clientSecretFile.ifPresent(SignInSettings::readSecret);
  }

  /** The URL of a setting, without a final slash. */
  public static String parseUrl(String key, String text) {
    String url = text.replaceFirst("/$", "");
    if (!url.matches("https://[^/?#@\\s]+")) {
      throw new IllegalStateException(
          key + ": expected https://HOST or https://HOST:PORT, found \"" + url + "\"");
    }
    return url;
  }

  /** The management plane's address for people. */
  String urlFor(HttpServerRequest request) {
    return url.orElseGet(() -> SameOrigin.originOf(request));
  }

  OidcClient pageClient(OidcSettings oidc) {
    return new OidcClient(
        oidc.clientId(),
        clientSecretFile,
        scopes,
        false,
        "capi.oidc.client-id, capi.oidc.client-secret-file and capi.oidc.scopes");
  }

  /** Whether the command line has a client of its own. */
  boolean hasCommandLineClient() {
    return issuer.filter(oidc -> !commandLineClient(oidc).id().equals(oidc.clientId())).isPresent();
  }

  /** A separate client is public. Without one, the command line uses the web UI's client. */
  OidcClient commandLineClient(OidcSettings oidc) {
    String id = oidc.cliClientId().orElse(oidc.clientId());
    return new OidcClient(
        id,
        clientSecretFile.filter(_ -> id.equals(oidc.clientId())),
        commandLine.scopes().orElse(scopes),
        commandLine.scopes().isEmpty(),
        "capi.oidc.cli-client-id and capi.oidc.cli-scopes");
  }

  static String readSecret(Path file) {
    try {
      return TextFiles.read(file).strip();
    } catch (IOException e) {
      throw new IllegalStateException(
          "capi.oidc.client-secret-file: cannot read %s (%s)".formatted(file, PlainWords.of(e)), e);
    }
  }
}
