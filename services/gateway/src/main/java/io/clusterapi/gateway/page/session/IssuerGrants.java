package io.clusterapi.gateway.page.session;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.as.AuthorizationServerMetadata;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationRequest;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationSuccessResponse;
import com.nimbusds.oauth2.sdk.device.DeviceCode;
import com.nimbusds.oauth2.sdk.device.DeviceCodeGrant;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.oauth2.sdk.token.Token;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCScopeValue;
import com.nimbusds.openid.connect.sdk.Prompt;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import io.clusterapi.gateway.access.IssuerClient;
import io.clusterapi.gateway.access.OidcSettings;
import io.clusterapi.gateway.api.Answer;
import io.clusterapi.http.outbound.OutboundSettings;
import io.clusterapi.http.protocol.ApiFailure;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import net.minidev.json.JSONObject;
import org.jboss.logging.Logger;

/**
 * The OAuth grants at the issuer. Nimbus builds and parses the messages, and the gateway's own HTTP
 * client sends them. State, nonce and PKCE verifier derive from one secret that the user's side
 * keeps, so any gateway can finish a flow.
 *
 * <p>A call fails with {@link Denied}, or with 503 if the issuer gives no usable answer.
 */
final class IssuerGrants {
  private static final Logger LOG = Logger.getLogger(IssuerGrants.class);

  private final Vertx vertx;
  private final OidcSettings issuer;
  private final IssuerClient http;
  private volatile AuthorizationServerMetadata metadata;

  /** The issuer has answered with an OAuth error. */
  static final class Denied extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String code;

    Denied(String code) {
      super(null, null, false, false);
      this.code = sanitize(code);
    }

    /** Such as {@code invalid_grant}. */
    String code() {
      return code;
    }

    /** Only a code reaches users and logs, never free text. */
    static String sanitize(String text) {
      return text.matches("[a-z_]{1,40}") ? text : "no reason given";
    }
  }

  /**
   * The issuer's answer to a grant.
   *
   * @param scopes the granted scopes, if the issuer lists them with {@code openid}
   */
  record Tokens(Optional<String> idToken, Optional<String> refreshToken, Optional<String> scopes) {
    @Override
    public String toString() {
      return "Tokens[redacted]";
    }
  }

  private interface Parser<T> {
    T parse(JSONObject json) throws ParseException;
  }

  IssuerGrants(Vertx vertx, OidcSettings issuer) {
    this.vertx = vertx;
    this.issuer = issuer;
    this.http = new IssuerClient(vertx, OutboundSettings.current().forOidc(), issuer);
  }

  /**
   * The address at which a browser signs in.
   *
   * @param prompt whether the issuer must ask for credentials, although it knows the browser
   */
  Future<String> authorize(OidcClient client, Secret flow, String callback, boolean prompt) {
    return discover()
        .map(known ->
            new AuthenticationRequest.Builder(
                    ResponseType.CODE,
                    scopeOf(client, known),
                    new ClientID(client.id()),
                    URI.create(callback))
                .endpointURI(known.getAuthorizationEndpointURI())
                .state(new State(flow.derive("state")))
                .nonce(new Nonce(flow.derive("nonce")))
                .codeChallenge(verifierOf(flow), CodeChallengeMethod.S256)
                .prompt(prompt ? new Prompt(Prompt.Type.LOGIN) : null)
                .build()
                .toURI()
                .toString());
  }

  Future<Tokens> redeemCode(OidcClient client, Secret flow, String callback, String code) {
    return requestTokens(
        client,
        new AuthorizationCodeGrant(
            new AuthorizationCode(code), URI.create(callback), verifierOf(flow)),
        _ -> {});
  }

  /** Without the scopes of the sign-in, Okta may omit the groups from the new ID token. */
  Future<Tokens> refresh(OidcClient client, Renewal renewal) {
    return requestTokens(
        client,
        new RefreshTokenGrant(new RefreshToken(renewal.refreshToken())),
        request -> request.scope(Scope.parse(renewal.scopes())));
  }

  /** Whether the issuer offers {@code offline_access}, and the client does not yet ask for it. */
  Future<Boolean> canAddOfflineAccess(OidcClient client) {
    return discover()
        .map(known -> !scopeOf(client.withOffline(), known).equals(scopeOf(client, known)));
  }

  /** Keycloak demands PKCE in this flow too, if the client has it. Other issuers ignore it. */
  Future<DeviceAuthorizationSuccessResponse> authorizeDevice(OidcClient client, Secret flow) {
    return discover()
        .compose(known -> {
          if (known.getDeviceAuthorizationEndpointURI() == null) {
            return Future.failedFuture(new Denied("unsupported_grant_type"));
          }
          checkEndpoint("device_authorization_endpoint", known.getDeviceAuthorizationEndpointURI());
          CodeChallenge challenge =
              CodeChallenge.compute(CodeChallengeMethod.S256, verifierOf(flow));
          return post(
              client,
              known,
              credentials ->
                  credentials
                      .map(DeviceAuthorizationRequest.Builder::new)
                      .orElseGet(
                          () -> new DeviceAuthorizationRequest.Builder(new ClientID(client.id())))
                      .endpointURI(known.getDeviceAuthorizationEndpointURI())
                      .scope(scopeOf(client, known))
                      .customParameter("code_challenge", challenge.getValue())
                      .customParameter("code_challenge_method", "S256")
                      .build()
                      .toHTTPRequest(),
              DeviceAuthorizationSuccessResponse::parse);
        });
  }

  Future<Tokens> redeemDeviceCode(OidcClient client, Secret flow, String deviceCode) {
    return requestTokens(
        client,
        new DeviceCodeGrant(new DeviceCode(deviceCode)),
        request -> request.customParameter("code_verifier", verifierOf(flow).getValue()));
  }

  private Future<Tokens> requestTokens(
      OidcClient client, AuthorizationGrant grant, Consumer<TokenRequest.Builder> extras) {
    return discover()
        .compose(known ->
            post(
                client,
                known,
                credentials -> {
                  URI endpoint = known.getTokenEndpointURI();
                  TokenRequest.Builder request =
                      credentials.isPresent()
                          ? new TokenRequest.Builder(endpoint, credentials.get(), grant)
                          : new TokenRequest.Builder(endpoint, new ClientID(client.id()), grant);
                  extras.accept(request);
                  return request.build().toHTTPRequest();
                },
                IssuerGrants::parseTokens));
  }

  private static Tokens parseTokens(JSONObject json) throws ParseException {
    OIDCTokens tokens = OIDCTokens.parse(json);
    return new Tokens(
        Optional.ofNullable(tokens.getIDTokenString()),
        Optional.ofNullable(tokens.getRefreshToken()).map(Token::getValue),
        Optional.ofNullable(json.getAsString("scope"))
            .filter(scopes -> Scope.parse(scopes).contains(OIDCScopeValue.OPENID)));
  }

  private <T> Future<T> post(
      OidcClient client,
      AuthorizationServerMetadata known,
      Function<Optional<ClientAuthentication>, HTTPRequest> message,
      Parser<T> parser) {
    return vertx
        .executeBlocking(
            () -> message.apply(client.readSecret().map(text -> identify(client, text, known))),
            false)
        .compose(this::send)
        .map(answer -> {
          if (answer.ok()) {
            return parse(answer.body(), parser, "response");
          }
          String error = parse(answer.body(), ErrorObject::parse, "error").getCode();
          if (error != null && List.of(400, 401, 403, 428).contains(answer.code())) {
            throw new Denied(error);
          }
          throw reportSilence("status " + answer.code());
        });
  }

  private static ClientAuthentication identify(
      OidcClient client, String secret, AuthorizationServerMetadata known) {
    ClientID id = new ClientID(client.id());
    var password = new com.nimbusds.oauth2.sdk.auth.Secret(secret);
    List<ClientAuthenticationMethod> methods = known.getTokenEndpointAuthMethods();
    return methods == null
            || methods.isEmpty()
            || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
        ? new ClientSecretBasic(id, password)
        : new ClientSecretPost(id, password);
  }

  private static Scope scopeOf(OidcClient client, AuthorizationServerMetadata known) {
    Scope scope = Scope.parse(client.scopes());
    scope.add(OIDCScopeValue.OPENID);
    if (client.offline()
        && known.getScopes() != null
        && known.getScopes().contains(OIDCScopeValue.OFFLINE_ACCESS)) {
      scope.add(OIDCScopeValue.OFFLINE_ACCESS);
    }
    return scope;
  }

  private static CodeVerifier verifierOf(Secret flow) {
    return new CodeVerifier(flow.derive("verifier"));
  }

  private Future<AuthorizationServerMetadata> discover() {
    AuthorizationServerMetadata known = metadata;
    if (known != null) {
      return Future.succeededFuture(known);
    }
    String address = issuer.issuer().replaceAll("/+$", "") + "/.well-known/openid-configuration";
    return send(new HTTPRequest(HTTPRequest.Method.GET, URI.create(address)))
        .map(this::readMetadata)
        .onSuccess(found -> metadata = found);
  }

  private AuthorizationServerMetadata readMetadata(Answer answer) {
    if (!answer.ok()) {
      throw reportSilence("status " + answer.code() + " for its discovery document");
    }
    if (!answer.body().path("issuer").asText().equals(issuer.issuer())) {
      throw reportUnusable(
          "its field \"issuer\" differs from the gateway's setting capi.oidc.issuer");
    }
    // The parser is strict. A mistake in a field that no flow reads must not prevent a sign-in.
    ObjectNode used =
        answer
            .body()
            .retain(
                "issuer",
                "authorization_endpoint",
                "token_endpoint",
                "device_authorization_endpoint",
                "scopes_supported",
                "token_endpoint_auth_methods_supported");
    AuthorizationServerMetadata found =
        parse(used, AuthorizationServerMetadata::parse, "discovery document");
    checkEndpoint("authorization_endpoint", found.getAuthorizationEndpointURI());
    checkEndpoint("token_endpoint", found.getTokenEndpointURI());
    return found;
  }

  private static void checkEndpoint(String field, URI address) {
    try {
      OidcSettings.checkAddress(field, address == null ? "" : address.toString());
    } catch (IllegalStateException e) {
      throw reportUnusable(e.getMessage());
    }
  }

  private <T> T parse(ObjectNode body, Parser<T> parser, String what) {
    try {
      return parser.parse(JSONObjectUtils.parse(body.toString()));
    } catch (ParseException | IllegalArgumentException _) {
      // Not the library's message, which may quote a token.
      LOG.warnf("%s has sent a malformed %s", issuer.issuer(), what);
      throw ApiFailure.unavailable(1, "The identity provider has sent a malformed " + what + ".");
    }
  }

  private Future<Answer> send(HTTPRequest message) {
    RequestOptions options =
        http.prepare(HttpMethod.valueOf(message.getMethod().name()), message.getURI())
            .putHeader("Accept", "application/json");
    message.getHeaderMap().forEach((name, values) -> options.putHeader(name, values.getFirst()));
    return http.send(options, message.getBody() == null ? null : Buffer.buffer(message.getBody()))
        .map(whole -> Answer.parse(whole.code(), whole.body().getBytes(), List.of()))
        .recover(failure -> Future.failedFuture(reportSilence(failure.getMessage())));
  }

  private ApiFailure reportSilence(String cause) {
    LOG.warnf("%s does not answer: %s", issuer.issuer(), cause);
    return ApiFailure.unavailable(
        1, "The identity provider does not respond to the gateway. Try again shortly.");
  }

  private static ApiFailure reportUnusable(String cause) {
    return ApiFailure.unavailable(
        1, "The identity provider's discovery document is not usable: " + cause);
  }
}
