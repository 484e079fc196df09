package io.clusterapi.gateway.page.session;

import io.clusterapi.gateway.access.Authentication;
import io.clusterapi.gateway.access.SessionUsers;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.page.session.IssuerSignIn.Identity;
import io.clusterapi.http.protocol.ApiFailure;
import io.vertx.core.Future;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.Optional;

/**
 * The sessions of the page. A session's secret has two halves. The cookie is hidden from scripts,
 * but browsers send it to every port of the host. The key is in the page's storage, which only the
 * gateway's origin can read. A request needs both.
 */
public final class Sessions implements SessionUsers {
  private static final HostCookie COOKIE = new HostCookie("capi-session", CookieSameSite.STRICT);

  private final SessionStore store;
  private final Authentication authentication;
  private final Duration life;

  /** A new session with the half of its secret that the page keeps. */
  record Started(Ticket ticket, Secret key) {}

  Sessions(SessionStore store, Authentication authentication, Duration life) {
    this.store = store;
    this.authentication = authentication;
    this.life = life;
  }

  /** Stores a session, and sets its cookie in the response. */
  Future<Started> start(HttpServerRequest request, Identity identity, String token) {
    Secret cookie = Secret.random();
    Secret key = Secret.random();
    return store
        .start(join(cookie, key.text()), identity, token, life)
        .map(ticket -> {
          COOKIE.set(request, cookie, life);
          return new Started(ticket, key);
        });
  }

  /** Ends the request's session at all gateways, and removes its cookie. */
  Future<Optional<Ticket>> end(HttpServerRequest request) {
    return readSecret(request)
        .map(secret ->
            store.end(secret).onSuccess(ended -> ended.ifPresent(_ -> COOKIE.clear(request))))
        .orElseGet(() -> Future.succeededFuture(Optional.empty()));
  }

  @Override
  public Future<User> findUser(HttpServerRequest request) {
    return find(request).map(Ticket::user);
  }

  /** The request's session, with the current user of its token. */
  Future<Ticket> find(HttpServerRequest request) {
    return readSecret(request)
        .map(store::find)
        .orElseGet(() -> Future.succeededFuture(Optional.empty()))
        .map(found -> found.orElseThrow(Sessions::refuseUnknownSession))
        .compose(this::checkToken);
  }

  Future<Ticket> checkToken(Ticket ticket) {
    return ticket.token().isEmpty()
        ? Future.succeededFuture(ticket)
        : authentication.findByToken(ticket.token()).map(ticket::with);
  }

  private static Optional<Secret> readSecret(HttpServerRequest request) {
    String key = request.getHeader(HEADER);
    return key == null ? Optional.empty() : COOKIE.read(request).map(cookie -> join(cookie, key));
  }

  private static Secret join(Secret cookie, String key) {
    return new Secret(cookie.text() + "." + key);
  }

  private static ApiFailure refuseUnknownSession() {
    return ApiFailure.of(401, "Unauthorized", "You are not signed in, or your session has ended.");
  }
}
