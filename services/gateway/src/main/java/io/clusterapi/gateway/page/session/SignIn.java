package io.clusterapi.gateway.page.session;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.gateway.access.AccessLog;
import io.clusterapi.gateway.access.Authentication;
import io.clusterapi.gateway.access.Right;
import io.clusterapi.gateway.access.SameOrigin;
import io.clusterapi.gateway.access.SessionUsers;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.api.Failures;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.http.protocol.Bodies;
import io.clusterapi.http.protocol.RequestBody;
import io.clusterapi.model.Mapper;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.Router;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The routes under {@code /auth/}: links, sessions and the way through an identity provider. */
public final class SignIn {
  private static final Duration LINK_LIFE = Duration.ofMinutes(10);
  private static final int MAX_BODY = 64 << 10;
  private static final String SESSION = "/auth/session";
  private static final String CALLBACK = "/auth/oidc/callback";

  private final SignInSettings settings;
  private final Authentication authentication;
  private final VisibleNamespaces namespaces;
  private final AccessLog accessLog;
  private final Tickets links;
  private final Sessions sessions;
  private final Optional<CodeFlow> codeFlow;

  /**
   * @param table calls the table of tickets in cluster-svc
   */
  public SignIn(
      Vertx vertx,
      SignInSettings settings,
      Authentication authentication,
      VisibleNamespaces namespaces,
      Function<ObjectNode, Future<ObjectNode>> table,
      AccessLog accessLog,
      Clock clock) {
    this.settings = settings;
    this.authentication = authentication;
    this.namespaces = namespaces;
    this.accessLog = accessLog;
    this.links = new Tickets("link", LINK_LIFE, table, clock);
    this.sessions = new Sessions(table, authentication, settings.sessionLife(), clock);
    this.codeFlow = settings.issuer().map(issuer -> new CodeFlow(vertx, settings, authentication));
  }

  public SessionUsers users() {
    return sessions;
  }

  public void mount(Router router) {
    route(router, HttpMethod.GET, "/auth/methods", request -> listMethods());
    route(router, HttpMethod.POST, "/auth/links", this::createLink);
    route(router, HttpMethod.POST, SESSION, this::signIn);
    route(router, HttpMethod.GET, SESSION, this::showSession);
    route(router, HttpMethod.DELETE, SESSION, this::signOut);
    codeFlow.ifPresent(
        flow -> {
          route(
              router,
              HttpMethod.GET,
              "/auth/oidc/start",
              request -> redirect(request, flow.start(request, pageUrl(request) + CALLBACK)));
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
    return RequestBody.read(request, MAX_BODY)
        .compose(ignored -> authentication.authenticate(request))
        .compose(user -> links.issue(secret, user, token))
        .map(
            link -> {
              audit(link.user(), "create", "links", 201);
              return new Answer(
                  201,
                  newObject()
                      .put("url", pageUrl(request) + pathOf(secret))
                      .put("expires", link.expires().toString()));
            });
  }

  /** The flow ends with a link, because only the page can store the key of a session. */
  private Future<Answer> finishFlow(HttpServerRequest request, CodeFlow flow) {
    Secret secret = Secret.random();
    return redirect(
        request,
        flow.finish(request, pageUrl(request) + CALLBACK)
            .compose(user -> links.issue(secret, user, ""))
            .map(pathOf(secret)));
  }

  private Future<Answer> signIn(HttpServerRequest request) {
    return RequestBody.read(request, MAX_BODY)
        .map(Bodies::json)
        .compose(
            body -> {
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
        .map(
            link ->
                link.orElseThrow(
                    () ->
                        ApiFailure.of(
                            401,
                            "Unauthorized",
                            "This link was already used, or has expired. ./capi page"
                                + " prints a new link.")))
        .compose(sessions::checkToken)
        .compose(link -> startSession(request, link.user(), link.token()));
  }

  private Future<Answer> useToken(HttpServerRequest request, String token) {
    Future<User> user =
        token.isEmpty()
            ? Future.failedFuture(ApiFailure.unauthorized())
            : authentication.findByToken(token);
    return user.recover(
            failure ->
                Future.failedFuture(
                    failure instanceof ApiFailure refused && refused.code() == 401
                        ? ApiFailure.of(
                            401, "Unauthorized", "This token is invalid, or has expired.")
                        : failure))
        .compose(known -> startSession(request, known, token));
  }

  private Future<Answer> startSession(HttpServerRequest request, User user, String token) {
    return namespaces
        .find(user)
        .compose(
            visible ->
                sessions
                    .start(request, user, token)
                    .map(
                        started -> {
                          audit(user, "create", "sessions", 201);
                          return new Answer(
                              201,
                              describe(started.ticket(), visible).put("key", started.key().text()));
                        }));
  }

  private Future<Answer> showSession(HttpServerRequest request) {
    return sessions
        .find(request)
        .compose(
            session ->
                namespaces
                    .find(session.user())
                    .map(visible -> new Answer(200, describe(session, visible))));
  }

  private Future<Answer> signOut(HttpServerRequest request) {
    return sessions
        .end(request)
        .map(
            ended -> {
              ended.ifPresent(session -> audit(session.user(), "delete", "sessions", 204));
              return new Answer(204, newObject());
            });
  }

  private static ObjectNode describe(Ticket session, Optional<List<String>> namespaces) {
    ObjectNode answer = newObject().put("user", session.user().name());
    session.user().groups().forEach(answer.putArray("groups")::add);
    answer.put("expires", session.expires().toString()).put("allNamespaces", namespaces.isEmpty());
    namespaces.orElse(List.of()).forEach(answer.putArray("namespaces")::add);
    return answer;
  }

  private void audit(User user, String verb, String resource, int code) {
    accessLog.record(user, new Right(verb, "auth.cluster.x-k8s.io", resource, "", "", ""), code);
  }

  private String pageUrl(HttpServerRequest request) {
    return settings.url().orElseGet(() -> SameOrigin.originOf(request));
  }

  /** Browsers send no fragment, so the secret reaches no log of a proxy. */
  private static String pathOf(Secret link) {
    return "/#signin=" + link.text();
  }

  /** Sends the browser on. After a refusal it goes to the page, which shows the reason. */
  private static Future<Answer> redirect(HttpServerRequest request, Future<String> target) {
    return target
        .recover(
            failure ->
                failure instanceof ApiFailure refused
                    ? Future.succeededFuture(
                        "/#signin-error=" + CodeFlow.encode(refused.getMessage()))
                    : Future.failedFuture(failure))
        .map(
            address -> {
              request.response().putHeader("Location", address);
              return new Answer(303, newObject());
            });
  }

  private static void route(
      Router router,
      HttpMethod method,
      String path,
      Function<HttpServerRequest, Future<Answer>> handler) {
    router
        .route(method, path)
        .handler(
            context -> {
              HttpServerRequest request = context.request();
              Future.succeededFuture()
                  .compose(
                      now -> {
                        SameOrigin.check(request);
                        return handler.apply(request);
                      })
                  .onSuccess(answer -> send(request, answer))
                  .onFailure(failure -> Failures.answer(request, failure));
            });
  }

  private static void send(HttpServerRequest request, Answer answer) {
    if (!request.isEnded()) {
      request.resume();
    }
    HttpServerResponse response =
        request
            .response()
            .setStatusCode(answer.code())
            .putHeader("Cache-Control", "no-store")
            .putHeader("Referrer-Policy", "no-referrer")
            .putHeader("X-Content-Type-Options", "nosniff");
    if (answer.body().isEmpty()) {
      response.end();
    } else {
      response
          .putHeader("Content-Type", "application/json")
          .end(Buffer.buffer(Mapper.toBytes(answer.body())));
    }
  }

  private static ObjectNode newObject() {
    return Mapper.json().createObjectNode();
  }
}
