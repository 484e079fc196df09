package io.clusterapi.gateway.page.session;

import static io.clusterapi.gateway.page.session.AuthRoutes.describe;
import static io.clusterapi.gateway.page.session.AuthRoutes.newObject;
import static io.clusterapi.gateway.page.session.AuthRoutes.route;

import io.clusterapi.gateway.access.AccessLog;
import io.clusterapi.gateway.access.Authentication;
import io.clusterapi.gateway.access.SessionUsers;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.page.session.IssuerSignIn.Identity;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.RequestBody;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/**
 * The web UI's routes under {@code /auth/}: links, sessions and the way through an identity
 * provider.
 */
record SignIn(
    SignInSettings settings,
    Authentication authentication,
    VisibleNamespaces namespaces,
    AccessLog accessLog,
    Tickets links,
    Sessions sessions,
    Optional<CodeFlow> codeFlow) {
  private static final Duration LINK_LIFE = Duration.ofMinutes(10);
  private static final String SESSION = "/auth/session";
  private static final String CALLBACK = "/auth/oidc/callback";

  void mount(Router router) {
    route(router, HttpMethod.GET, "/auth/methods", _ -> listMethods());
    route(router, HttpMethod.POST, "/auth/links", this::createLink);
    route(router, HttpMethod.POST, SESSION, this::signIn);
    route(router, HttpMethod.GET, SESSION, this::showSession);
    route(router, HttpMethod.DELETE, SESSION, this::signOut);
    codeFlow.ifPresent(flow -> {
      route(
          router,
          HttpMethod.GET,
          "/auth/oidc/start",
          request -> redirect(request, flow.start(request, settings.urlFor(request) + CALLBACK)));
      route(router, HttpMethod.GET, CALLBACK, request -> finishFlow(request, flow));
    });
  }

  private Future<Answer> listMethods() {
    return Future.succeededFuture(new Answer(200, newObject().put("oidc", codeFlow.isPresent())));
  }

  /** Makes a link for the caller. A session gets none, or it could renew itself for ever. */
  private Future<Answer> createLink(HttpServerRequest request) {
    if (request.headers().contains(SessionUsers.HEADER)) {
      throw ApiFailure.of(
          403,
          "Forbidden",
          "a web UI session cannot create sign-in links; use a client certificate or a token");
    }
    if (request.headers().contains("Impersonate-User")) {
      throw ApiFailure.badRequest(
          "a sign-in link is only for the user who creates it; omit Impersonate-User (--as)");
    }
    Secret secret = Secret.random();
    String token = Authentication.readBearerToken(request).orElse("");
    return RequestBody.read(request, AuthRoutes.MAX_BODY)
        .compose(_ -> authentication.authenticate(request))
        .compose(user -> links.issue(secret, Identity.of(user), token, LINK_LIFE))
        .map(Tickets.Row::ticket)
        .map(link -> {
          audit(link.user(), "create", "links", 201);
          return new Answer(
              201,
              newObject()
                  .put("url", settings.urlFor(request) + pathOf(secret))
                  .put("expires", link.expires().toString()));
        });
  }

  /** The flow ends with a link, because only the page can store the key of a session. */
  private Future<Answer> finishFlow(HttpServerRequest request, CodeFlow flow) {
    Secret secret = Secret.random();
    return redirect(
        request,
        flow.finish(
            request,
            settings.urlFor(request) + CALLBACK,
            known -> links.issue(secret, known, "", LINK_LIFE).map(pathOf(secret))));
  }

  private Future<Answer> signIn(HttpServerRequest request) {
    return AuthRoutes.readJson(request)
        .compose(body -> {
          if (body.has("link") == body.has("token")) {
            throw ApiFailure.badRequest("expected either the field link or the field token");
          }
          return body.has("link")
              ? useLink(request, new Secret(body.path("link").asText()))
              : useToken(request, body.path("token").asText().strip());
        });
  }

  private Future<Answer> useLink(HttpServerRequest request, Secret secret) {
    return links
        .take(secret)
        .map(link ->
            link.orElseThrow(() ->
                ApiFailure.of(
                    401,
                    "Unauthorized",
                    "This link was already used, or has expired. To get a new link, run ./capi page.")))
        .compose(sessions::checkToken)
        .compose(link -> startSession(request, link.identity(), link.token()));
  }

  private Future<Answer> useToken(HttpServerRequest request, String token) {
    Future<User> user =
        token.isEmpty()
            ? Future.failedFuture(ApiFailure.unauthorized())
            : authentication.findByToken(token);
    return user.recover(failure ->
            Future.failedFuture(
                failure instanceof ApiFailure refused && refused.code() == 401
                    ? explainRejection(token, refused)
                    : failure))
        .compose(known -> startSession(request, Identity.of(known), token));
  }

  /** Only a JWT has a cause: the gateway knows nothing about another token that it rejects. */
  private static ApiFailure explainRejection(String token, ApiFailure refused) {
    return IssuerSignIn.reject(
        token.contains(".")
            ? "This token was rejected: " + refused.getMessage() + "."
            : "This token is invalid, or has expired.");
  }

  private Future<Answer> startSession(HttpServerRequest request, Identity identity, String token) {
    User user = identity.user();
    return namespaces
        .find(user)
        .compose(visible ->
            sessions
                .start(request, identity, token)
                .map(started -> {
                  audit(user, "create", "sessions", 201);
                  return new Answer(
                      201, describe(started.ticket(), visible).put("key", started.key().text()));
                }));
  }

  private Future<Answer> showSession(HttpServerRequest request) {
    return sessions
        .find(request)
        .compose(session ->
            namespaces
                .find(session.user())
                .map(visible -> new Answer(200, describe(session, visible))));
  }

  private Future<Answer> signOut(HttpServerRequest request) {
    return sessions
        .end(request)
        .map(ended -> {
          ended.ifPresent(session -> audit(session.user(), "delete", "sessions", 204));
          return new Answer(204, newObject());
        });
  }

  private void audit(User user, String verb, String resource, int code) {
    AuthRoutes.audit(accessLog, user, verb, resource, code);
  }

  /** Browsers send no fragment, so the secret reaches no log of a proxy. */
  private static String pathOf(Secret link) {
    return "/#signin=" + link.text();
  }

  /** Sends the browser on. After a refusal it goes to the page, which shows the reason. */
  private static Future<Answer> redirect(HttpServerRequest request, Future<String> target) {
    return target
        .recover(failure ->
            failure instanceof ApiFailure refused
                ? Future.succeededFuture("/#signin-error=" + encode(refused.getMessage()))
                : Future.failedFuture(failure))
        .map(address -> {
          request.response().putHeader("Location", address);
          return new Answer(303, newObject());
        });
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
