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

/** The web UI's authorization code flow. A cookie holds the flow's secret. */
record CodeFlow(IssuerGrants grants, IssuerSignIn signIn) {
  private static final Duration LIFE = Duration.ofMinutes(10);

  /** Lax, because the browser comes back from the issuer's site. */
  private static final HostCookie COOKIE = new HostCookie("capi-sign-in", CookieSameSite.LAX);

  /** Sets the flow's cookie, and returns the issuer's address for the browser. */
  Future<String> start(HttpServerRequest request, String callback) {
    Secret flow = Secret.random();
    return grants
        .authorize(signIn.client(), flow, callback, "login".equals(request.getParam("prompt")))
        .andThen(address -> {
          if (address.succeeded()) {
            COOKIE.set(request, flow, LIFE);
          }
        });
  }

  /** Redeems the code that the browser brings. */
  Future<Identity> finish(HttpServerRequest request, String callback) {
    byte[] state = request.getParam("state", "").getBytes(UTF_8);
    Optional<Secret> flow =
        COOKIE
            .read(request)
            .filter(secret -> MessageDigest.isEqual(secret.derive("state").getBytes(UTF_8), state));
    if (flow.isEmpty()) {
      return refuse("This sign-in did not begin in this browser, or took too long. Sign in again.");
    }
    COOKIE.clear(request);
    String code = request.getParam("code", "");
    if (code.isBlank()) {
      return refuse(
          "The identity provider rejected the sign-in (%s)."
              .formatted(Denied.sanitize(request.getParam("error", ""))));
    }
    return signIn.accept(
        grants.redeemCode(signIn.client(), flow.get(), callback, code),
        Optional.of(flow.get().derive("nonce")));
  }

  private static Future<Identity> refuse(String message) {
    return Future.failedFuture(IssuerSignIn.reject(message));
  }
}
