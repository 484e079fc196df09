package io.clusterapi.gateway.page.session;

import io.clusterapi.gateway.access.Authentication;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.page.session.IssuerGrants.Denied;
import io.clusterapi.gateway.page.session.IssuerGrants.Tokens;
import io.clusterapi.http.protocol.ApiFailure;
import io.vertx.core.Future;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jboss.logging.Logger;

/** Turns the issuer's answer at the end of a flow into the content of a session. */
final class IssuerSignIn {
  private static final Logger LOG = Logger.getLogger(IssuerSignIn.class);

  private final String issuer;
  private final OidcClient client;
  private final Authentication authentication;
  private final Clock clock;
  private final AtomicBoolean warned = new AtomicBoolean();

  /**
   * @param renewal empty if the issuer gave no refresh token
   */
  record Identity(User user, Optional<Renewal> renewal) {}

  IssuerSignIn(String issuer, OidcClient client, Authentication authentication, Clock clock) {
    this.issuer = issuer;
    this.client = client;
    this.authentication = authentication;
    this.clock = clock;
  }

  OidcClient client() {
    return client;
  }

  /**
   * @param nonce the value that the ID token must have in this claim
   */
  Future<Identity> accept(Future<Tokens> answer, Optional<String> nonce) {
    return answer
        .recover(failure ->
            Future.failedFuture(
                failure instanceof Denied denied ? lackIdToken(denied.code()) : failure))
        .compose(tokens ->
            checkIdToken(tokens, nonce).map(user -> new Identity(user, renewalOf(tokens))));
  }

  private Future<User> checkIdToken(Tokens tokens, Optional<String> nonce) {
    return authentication
        .findByIdToken(tokens.idToken().orElseThrow(() -> lackIdToken("no reason given")), nonce)
        .recover(failure ->
            Future.failedFuture(
                failure instanceof ApiFailure refused && refused.code() == 401
                    ? reject(
                        "The gateway rejected the identity provider's ID token: %s."
                            .formatted(refused.getMessage()))
                    : failure));
  }

  private Optional<Renewal> renewalOf(Tokens tokens) {
    if (tokens.refreshToken().isEmpty() && !warned.getAndSet(true)) {
      LOG.warnf(
          "%s does not issue refresh tokens to client %s, so a user who is disabled at the issuer"
              + " stays signed in for up to capi.page.session-life."
              + " Allow refresh tokens for the client, or request the scope offline_access (see %s)",
          issuer, client.id(), client.settings());
    }
    return tokens.refreshToken().map(token -> Renewal.of(issuer, token, clock.instant()));
  }

  private ApiFailure lackIdToken(String code) {
    return reject(
        "The identity provider returned no ID token (%s). Sign in again, or check %s."
            .formatted(code, client.settings()));
  }

  static ApiFailure reject(String message) {
    return ApiFailure.of(401, "Unauthorized", message);
  }
}
