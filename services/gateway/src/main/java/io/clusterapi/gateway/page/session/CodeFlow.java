package io.clusterapi.gateway.page.session;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.gateway.access.Authentication;
import io.clusterapi.gateway.access.IssuerClient;
import io.clusterapi.gateway.access.OidcSettings;
import io.clusterapi.gateway.access.User;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.http.outbound.OutboundSettings;
import io.clusterapi.http.protocol.ApiFailure;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.RequestOptions;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;
import org.jose4j.lang.HashUtil;

/**
 * OpenID Connect's authorization code flow. State, nonce and PKCE verifier derive from one secret
 * in a cookie, so the gateway stores nothing, and any gateway can finish the flow.
 */
final class CodeFlow {
  private static final Logger LOG = Logger.getLogger(CodeFlow.class);
  private static final Duration LIFE = Duration.ofMinutes(10);

  /** Lax, because the browser comes back from the issuer's site. */
  private static final HostCookie COOKIE = new HostCookie("capi-sign-in", CookieSameSite.LAX);

  private final Vertx vertx;
  private final SignInSettings settings;
  private final OidcSettings issuer;
  private final Authentication authentication;
  private final IssuerClient client;
  private volatile Endpoints endpoints;

  /**
   * @param basic whether the issuer takes the client's secret by HTTP Basic, not only in the form
   */
  private record Endpoints(String authorization, String token, boolean basic) {}

  CodeFlow(Vertx vertx, SignInSettings settings, Authentication authentication) {
    this.vertx = vertx;
    this.settings = settings;
    this.issuer = settings.issuer().orElseThrow();
    this.authentication = authentication;
    this.client = new IssuerClient(vertx, OutboundSettings.current().forOidc(), issuer);
  }

  /** Sets the flow's cookie, and returns the issuer's address for the browser. */
  Future<String> start(HttpServerRequest request, String callback) {
    return discover()
        .map(
            known -> {
              Secret secret = Secret.random();
              COOKIE.set(request, secret, LIFE);
              Map<String, String> query =
                  Map.of(
                      "response_type", "code",
                      "client_id", issuer.clientId(),
                      "redirect_uri", callback,
                      "scope", settings.scopes(),
                      "state", secret.derive("state"),
                      "nonce", secret.derive("nonce"),
                      "code_challenge", challenge(secret.derive("verifier")),
                      "code_challenge_method", "S256");
              String separator = known.authorization().contains("?") ? "&" : "?";
              return known.authorization() + separator + encode(query);
            });
  }

  /** Exchanges the code that the browser brings for an ID token, and returns its user. */
  Future<User> finish(HttpServerRequest request, String callback) {
    String state = request.getParam("state", "");
    Optional<Secret> started =
        COOKIE
            .read(request)
            .filter(secret -> MessageDigest.isEqual(bytes(secret.derive("state")), bytes(state)));
    if (started.isEmpty()) {
      return refuse("This sign-in did not begin in this browser, or took too long. Sign in again.");
    }
    COOKIE.clear(request);
    String code = request.getParam("code", "");
    if (code.isEmpty()) {
      return refuse(
          "The identity provider rejected the sign-in (%s)."
              .formatted(errorCode(request.getParam("error", ""))));
    }
    Map<String, String> form =
        Map.of(
            "grant_type",
            "authorization_code",
            "redirect_uri",
            callback,
            "code",
            code,
            "code_verifier",
            started.get().derive("verifier"));
    return discover()
        .compose(
            known ->
                vertx
                    .executeBlocking(settings::readClientSecret, false)
                    .compose(clientSecret -> exchange(known, form, clientSecret)))
        .compose(token -> checkIdToken(token, started.get().derive("nonce")));
  }

  private Future<User> checkIdToken(String token, String nonce) {
    return authentication
        .findByIdToken(token, nonce)
        .recover(
            failure ->
                failure instanceof ApiFailure refused && refused.code() == 401
                    ? refuse(
                        "The identity provider's ID token is not valid here. Check the gateway's"
                            + " settings capi.oidc.*, and its clock.")
                    : Future.failedFuture(failure));
  }

  private Future<String> exchange(
      Endpoints known, Map<String, String> fields, Optional<String> clientSecret) {
    Map<String, String> form = new TreeMap<>(fields);
    RequestOptions options =
        newRequest(HttpMethod.POST, known.token())
            .putHeader("Content-Type", "application/x-www-form-urlencoded");
    if (clientSecret.isPresent() && known.basic()) {
      String pair = encode(issuer.clientId()) + ":" + encode(clientSecret.get());
      options.putHeader(
          "Authorization", "Basic " + Base64.getEncoder().encodeToString(bytes(pair)));
    } else {
      // Okta takes a client_id beside Basic authentication for a second credential, and refuses.
      form.put("client_id", issuer.clientId());
      clientSecret.ifPresent(secret -> form.put("client_secret", secret));
    }
    return send(options, Buffer.buffer(encode(form)))
        .compose(
            answer ->
                answer.ok() && answer.body().hasNonNull("id_token")
                    ? Future.succeededFuture(answer.body().path("id_token").asText())
                    : refuse(
                        ("The identity provider returned no ID token (%s). Sign in"
                                + " again, or check capi.oidc.client-id, .client-secret-file"
                                + " and .scopes.")
                            .formatted(errorCode(answer.body().path("error").asText()))));
  }

  private Future<Endpoints> discover() {
    Endpoints known = endpoints;
    if (known != null) {
      return Future.succeededFuture(known);
    }
    String address = issuer.issuer().replaceAll("/+$", "") + "/.well-known/openid-configuration";
    return send(newRequest(HttpMethod.GET, address), null)
        .map(answer -> readEndpoints(answer.body()))
        .onSuccess(found -> endpoints = found);
  }

  private Endpoints readEndpoints(JsonNode document) {
    String authorization = document.path("authorization_endpoint").asText();
    String token = document.path("token_endpoint").asText();
    try {
      if (!document.path("issuer").asText().equals(issuer.issuer())) {
        throw new IllegalStateException("issuer: expected the value of capi.oidc.issuer");
      }
      OidcSettings.checkAddress("authorization_endpoint", authorization);
      OidcSettings.checkAddress("token_endpoint", token);
    } catch (IllegalStateException e) {
      throw ApiFailure.unavailable(
          1, "The identity provider's discovery document is not usable: " + e.getMessage());
    }
    JsonNode methods = document.path("token_endpoint_auth_methods_supported");
    boolean basic =
        methods.isEmpty()
            || methods.valueStream().anyMatch(name -> name.asText().equals("client_secret_basic"));
    return new Endpoints(authorization, token, basic);
  }

  private Future<Answer> send(RequestOptions options, Buffer body) {
    return client
        .send(options, body)
        .map(whole -> Answer.parse(whole.code(), whole.body().getBytes(), List.of()))
        .recover(
            failure -> {
              LOG.warnf("%s does not answer: %s", issuer.issuer(), failure.getMessage());
              return Future.failedFuture(
                  ApiFailure.unavailable(
                      1, "The identity provider does not answer the gateway. Try again shortly."));
            });
  }

  private RequestOptions newRequest(HttpMethod method, String address) {
    return client.prepare(method, URI.create(address)).putHeader("Accept", "application/json");
  }

  /** Only a code such as {@code access_denied} reaches the page, never free text. */
  private static String errorCode(String text) {
    return text.matches("[a-z_]{1,40}") ? text : "no reason given";
  }

  private static String challenge(String verifier) {
    byte[] hash = HashUtil.getMessageDigest("SHA-256").digest(bytes(verifier));
    return Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
  }

  private static String encode(Map<String, String> fields) {
    return new TreeMap<>(fields)
        .entrySet().stream()
            .map(field -> field.getKey() + "=" + encode(field.getValue()))
            .collect(Collectors.joining("&"));
  }

  static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static <T> Future<T> refuse(String message) {
    return Future.failedFuture(ApiFailure.of(401, "Unauthorized", message));
  }
}
