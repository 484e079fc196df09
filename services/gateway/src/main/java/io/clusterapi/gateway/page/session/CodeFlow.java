package io.clusterapi.gateway.page.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.gateway.page.session.IssuerGrants.Denied;
import io.clusterapi.gateway.page.session.IssuerSignIn.Identity;
import io.vertx.core.Future;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpServerRequest;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The web UI's authorization code flow. A cookie holds the flow's secret.
 *
 * <p>It asks for {@code offline_access} only if the issuer gives no refresh token without that
 * scope, since the scope makes a Keycloak session outlive the user's logout (ADR 0100).
 */
final class CodeFlow {
  private static final Duration LIFE = Duration.ofMinutes(10);

  /** Lax, because the browser comes back from the issuer's site. */
  private static final HostCookie COOKIE = new HostCookie("capi-sign-in", CookieSameSite.LAX);

  /** Ends the secret of a flow in which the issuer must ask for credentials. */
  private static final String PROMPT = ".login";

  private final IssuerGrants grants;
  private final IssuerSignIn signIn;
  private final boolean mayAskOffline;

  /** Saves later sign-ins the first attempt. */
  private volatile boolean needsOffline;

  /** A browser's visits to the issuer, in their order. The flow's secret begins with the name. */
  private enum Attempt {
    PLAIN,
    OFFLINE,
    /** The issuer has rejected the scope for this client. */
    FALLBACK;

    static Attempt of(Secret flow) {
      return Stream.of(values())
          .filter(one -> flow.text().startsWith(one + "."))
          .findFirst()
          .orElse(PLAIN);
    }
  }

  /**
   * @param mayAskOffline false if the command line shares the client. Dex keeps one refresh token
   *     for each user and client, so a browser would end the command line's session.
   */
  CodeFlow(IssuerGrants grants, IssuerSignIn signIn, boolean mayAskOffline) {
    this.grants = grants;
    this.signIn = signIn;
    this.mayAskOffline = mayAskOffline;
  }

  /** Sets the flow's cookie, and returns the issuer's address for the browser. */
  Future<String> start(HttpServerRequest request, String callback) {
    return start(
        request,
        callback,
        needsOffline ? Attempt.OFFLINE : Attempt.PLAIN,
        "login".equals(request.getParam("prompt")));
  }

  private Future<String> start(
      HttpServerRequest request, String callback, Attempt attempt, boolean prompt) {
    Secret flow = new Secret(attempt + "." + Secret.random().text() + (prompt ? PROMPT : ""));
    OidcClient client =
        attempt == Attempt.OFFLINE ? signIn.client().withOffline() : signIn.client();
    return grants
        .authorize(client, flow, callback, prompt)
        .andThen(address -> {
          if (address.succeeded()) {
            COOKIE.set(request, flow, LIFE);
          }
        });
  }

  /**
   * Redeems the code that the browser brings, and returns the browser's next address.
   *
   * @param signedIn returns that address for a user who needs no further attempt
   */
  Future<String> finish(
      HttpServerRequest request, String callback, Function<Identity, Future<String>> signedIn) {
    byte[] state = request.getParam("state", "").getBytes(UTF_8);
    Optional<Secret> flow =
        COOKIE
            .read(request)
            .filter(secret -> MessageDigest.isEqual(secret.derive("state").getBytes(UTF_8), state));
    if (flow.isEmpty()) {
      return refuse("This sign-in did not begin in this browser, or took too long. Sign in again.");
    }
    COOKIE.clear(request);
    Attempt attempt = Attempt.of(flow.get());
    String code = request.getParam("code", "");
    if (code.isBlank()) {
      String error = Denied.sanitize(request.getParam("error", ""));
      return attempt == Attempt.OFFLINE && error.equals("invalid_scope")
          ? start(request, callback, Attempt.FALLBACK, flow.get().text().endsWith(PROMPT))
          : refuse("The identity provider rejected the sign-in (%s).".formatted(error));
    }
    return signIn
        .accept(
            grants.redeemCode(signIn.client(), flow.get(), callback, code),
            Optional.of(flow.get().derive("nonce")))
        .compose(identity ->
            mayAskOffline && attempt == Attempt.PLAIN && identity.renewal().isEmpty()
                ? grants
                    .canAddOfflineAccess(signIn.client())
                    .compose(
                        can -> can ? repeatOffline(request, callback) : signedIn.apply(identity))
                : signedIn.apply(identity));
  }

  private Future<String> repeatOffline(HttpServerRequest request, String callback) {
    needsOffline = true;
    return start(request, callback, Attempt.OFFLINE, false);
  }

  private static Future<String> refuse(String message) {
    return Future.failedFuture(IssuerSignIn.reject(message));
  }
}
