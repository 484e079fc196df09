package io.clusterapi.gateway.page.session;

import static io.clusterapi.gateway.page.session.AuthRoutes.newObject;
import static io.clusterapi.gateway.page.session.AuthRoutes.readJson;
import static io.clusterapi.gateway.page.session.AuthRoutes.route;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationSuccessResponse;
import io.clusterapi.certificates.Fingerprint;
import io.clusterapi.certificates.Pem;
import io.clusterapi.gateway.access.AccessLog;
import io.clusterapi.gateway.access.LoginTokens;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.gateway.page.session.IssuerGrants.Denied;
import io.clusterapi.gateway.page.session.IssuerGrants.Tokens;
import io.clusterapi.gateway.page.session.IssuerSignIn.Identity;
import io.clusterapi.http.protocol.ApiFailure;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The routes of {@code clusterctl login}. The gateway redeems the grant and keeps the refresh
 * token, and the command gets the token of a session (ADR 0100).
 */
record CommandLineLogin(
    Vertx vertx,
    SignInSettings settings,
    IssuerGrants grants,
    IssuerSignIn signIn,
    SessionStore store,
    VisibleNamespaces namespaces,
    AccessLog accessLog)
    implements LoginTokens {

  private static final Set<String> PENDING = Set.of("authorization_pending", "slow_down");

  void mount(Router router) {
    route(router, HttpMethod.GET, "/auth/login", this::describe);
    route(
        router, HttpMethod.POST, "/auth/login/start", call -> readJson(call).compose(this::start));
    route(
        router,
        HttpMethod.POST,
        "/auth/login/finish",
        call -> readJson(call).compose(this::finish));
    route(router, HttpMethod.POST, "/auth/login/end", call -> readJson(call).compose(this::end));
  }

  @Override
  public Future<User> findUser(String token) {
    return store
        .find(new Secret(token))
        .map(found ->
            found
                .orElseThrow(() ->
                    IssuerSignIn.reject(
                        "your session has expired, or was ended by you, an administrator or"
                            + " the identity provider; run clusterctl login"))
                .user());
  }

  /** The CA is public. A client trusts it only after it has checked the fingerprint. */
  private Future<Answer> describe(HttpServerRequest request) {
    ObjectNode answer = newObject().put("url", settings.urlFor(request));
    boolean forwarded =
        request.headers().contains("X-Forwarded-For") || request.headers().contains("Forwarded");
    return vertx
        .executeBlocking(settings.commandLine()::readAuthority, false)
        .map(authority -> {
          authority.ifPresent(ca -> answer.put("certificateAuthority", Pem.encode(ca)));
          authority
              .filter(_ -> settings.commandLine().knowsPublicCa(forwarded))
              .ifPresent(ca -> answer.put("fingerprint", Fingerprint.of(ca).toString()));
          return new Answer(200, answer);
        });
  }

  /** With a port, it starts the authorization code flow. Without, it starts the device flow. */
  private Future<Answer> start(JsonNode body) {
    Secret flow = Secret.random();
    ObjectNode answer = newObject().put("flow", flow.text());
    if (body.has("port")) {
      return grants
          .authorize(signIn.client(), flow, callbackOf(body), body.path("prompt").asBoolean())
          .map(url -> new Answer(200, answer.put("url", url).put("state", flow.derive("state"))));
    }
    return grants
        .authorizeDevice(signIn.client(), flow)
        .map(device -> new Answer(200, describeDevice(answer, device)))
        .recover(failure ->
            Future.failedFuture(
                failure instanceof Denied denied
                    ? ApiFailure.of(
                        409,
                        "Conflict",
                        "the identity provider does not allow the device flow for the client %s (%s)"
                            .formatted(signIn.client().id(), denied.code()))
                    : failure));
  }

  private static ObjectNode describeDevice(
      ObjectNode answer, DeviceAuthorizationSuccessResponse device) {
    return answer
        .put(
            "url",
            Optional.ofNullable(device.getVerificationURIComplete())
                .orElse(device.getVerificationURI())
                .toString())
        .put("userCode", device.getUserCode().getValue())
        .put("deviceCode", device.getDeviceCode().getValue())
        .put("intervalSeconds", device.getInterval())
        .put("expiresInSeconds", device.getLifetime());
  }

  private Future<Answer> finish(JsonNode body) {
    Secret flow = new Secret(require(body, "flow"));
    if (!body.has("deviceCode")) {
      Future<Tokens> tokens =
          grants.redeemCode(signIn.client(), flow, callbackOf(body), require(body, "code"));
      return signIn.accept(tokens, Optional.of(flow.derive("nonce"))).compose(this::startSession);
    }
    Future<Tokens> tokens =
        grants.redeemDeviceCode(signIn.client(), flow, require(body, "deviceCode"));
    return tokens.transform(done ->
        done.cause() instanceof Denied denied && PENDING.contains(denied.code())
            ? Future.succeededFuture(
                new Answer(
                    202,
                    newObject()
                        .put("pending", true)
                        .put("slowDown", denied.code().equals("slow_down"))))
            : signIn.accept(tokens, Optional.empty()).compose(this::startSession));
  }

  private Future<Answer> startSession(Identity identity) {
    Secret token = new Secret(PREFIX + Secret.random().text() + Secret.random().text());
    User user = identity.user();
    Duration life =
        identity.renewal().isPresent() ? settings.commandLine().life() : settings.sessionLife();
    return namespaces
        .find(user)
        .compose(visible ->
            store
                .start(token, identity, "", life)
                .map(session -> {
                  AuthRoutes.audit(accessLog, user, "create", "sessions", 201);
                  return new Answer(
                      201, AuthRoutes.describe(session, visible).put("token", token.text()));
                }));
  }

  private Future<Answer> end(JsonNode body) {
    return store
        .end(new Secret(require(body, "token")))
        .map(ended -> {
          ended.ifPresent(
              session -> AuthRoutes.audit(accessLog, session.user(), "delete", "sessions", 200));
          return new Answer(200, newObject().put("ended", ended.isPresent()));
        });
  }

  /** A code only ever goes to the user's own computer. */
  private static String callbackOf(JsonNode body) {
    JsonNode port = body.path("port");
    if (!port.isInt() || port.asInt() < 1 || port.asInt() > 65_535) {
      throw ApiFailure.badRequest("port: expected a number from 1 to 65535");
    }
    return "http://127.0.0.1:" + port.asInt() + "/callback";
  }

  private static String require(JsonNode body, String field) {
    if (!body.path(field).isTextual() || body.path(field).asText().isBlank()) {
      throw ApiFailure.badRequest(field + ": expected a non-empty string");
    }
    return body.path(field).asText();
  }
}
