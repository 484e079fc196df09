package io.clusterapi.gateway.access;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jose4j.base64url.Base64;
import org.jose4j.base64url.Base64Url;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.PublicJsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.lang.HashUtil;
import org.jose4j.lang.JoseException;

/** An OpenID Connect issuer on a free loopback port, with a key made when it starts. */
public final class TestIssuer implements AutoCloseable {
  public static final String CLIENT_SECRET = "a secret: of the client";
  public static final String CLI_CLIENT = "capi-cli";
  public static final String REFRESH_PREFIX = "refresh-token-";

  private final HttpServer server;

  /** The request behind each code that is not used yet. */
  private final Map<String, Map<String, String>> codes = new ConcurrentHashMap<>();

  private volatile PublicJsonWebKey key;
  public final AtomicInteger keysFetched = new AtomicInteger();

  /** The client of each refresh token that is not used yet. Each works once. */
  private final Map<String, String> refreshTokens = new ConcurrentHashMap<>();

  private final Map<String, Map<String, String>> devices = new ConcurrentHashMap<>();
  public final AtomicInteger refreshes = new AtomicInteger();
  public final AtomicInteger reusedRefreshTokens = new AtomicInteger();
  public volatile Behavior behavior = new Behavior();

  /** What a test can change. */
  public static final class Behavior {
    public volatile boolean givesRefreshTokens;

    /** Like Dex and Okta, it then gives refresh tokens only for the scope offline_access. */
    public volatile boolean needsOfflineAccess;

    /** The scopes of the last refresh; null if it named none. */
    public volatile String refreshedScopes;

    public volatile boolean renewsIdTokens = true;
    public volatile boolean deviceApproved;
    public volatile Consumer<JwtClaims> claims = _ -> {};
    public volatile Runnable beforeRefresh = () -> {};

    /** If not 200, each refresh gets this status and {@link #refreshError}. */
    public volatile int refreshStatus = 200;

    public volatile String refreshError = "";
  }

  public TestIssuer() throws IOException, JoseException {
    key = key("first");
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/.well-known/openid-configuration",
        exchange ->
            answer(
                exchange,
                """
                {"issuer": "URL", "jwks_uri": "URL/keys",
                 "authorization_endpoint": "URL/authorize", "token_endpoint": "URL/token",
                 "device_authorization_endpoint": "URL/device", "op_policy_uri": 7,
                 "scopes_supported": ["openid", "offline_access"]}
                """
                    .replace("URL", url())));
    server.createContext("/token", this::grant);
    server.createContext("/device", this::authorizeDevice);
    server.createContext(
        "/keys",
        exchange -> {
          keysFetched.incrementAndGet();
          answer(exchange, new JsonWebKeySet(key).toJson());
        });
    server.start();
  }

  /**
   * Signs a user in, and returns the address to which the browser goes back.
   *
   * @param changed replaces parameters of the request
   */
  public String authorize(String address, Map<String, String> changed) {
    Map<String, String> request = parseForm(address.replace(url() + "/authorize?", ""));
    request.putAll(changed);
    String code = UUID.randomUUID().toString();
    codes.put(code, request);
    return "%s?code=%s&state=%s".formatted(request.get("redirect_uri"), code, request.get("state"));
  }

  private void authorizeDevice(HttpExchange exchange) throws IOException {
    String code = UUID.randomUUID().toString();
    devices.put(code, readForm(exchange));
    answer(
        exchange,
        """
        {"device_code": "%s", "user_code": "ABCD-EFGH", "verification_uri": "%s/verify", "expires_in": 600}
        """
            .formatted(code, url()));
  }

  private void grant(HttpExchange exchange) throws IOException {
    Map<String, String> form = readForm(exchange);
    String basic = exchange.getRequestHeaders().getFirst("Authorization");
    // Like Okta, it takes the client's credentials from one place only.
    if (basic != null && (form.containsKey("client_id") || form.containsKey("client_secret"))) {
      refuse(exchange, "invalid_request");
      return;
    }
    String pair = "capi:" + URLEncoder.encode(CLIENT_SECRET, StandardCharsets.UTF_8);
    if (!("Basic " + Base64.encode(pair.getBytes(StandardCharsets.UTF_8))).equals(basic)
        && !CLI_CLIENT.equals(form.get("client_id"))) {
      refuse(exchange, "invalid_client");
      return;
    }
    String client = basic == null ? CLI_CLIENT : "capi";
    switch (form.get("grant_type")) {
      case "authorization_code" -> redeem(exchange, client, form, codes.remove(form.get("code")));
      case "refresh_token" ->
          refresh(exchange, client, form.get("refresh_token"), form.get("scope"));
      default -> {
        if (behavior.deviceApproved) {
          redeem(exchange, client, form, devices.remove(form.get("device_code")));
        } else {
          refuse(exchange, "authorization_pending");
        }
      }
    }
  }

  private void redeem(
      HttpExchange exchange, String client, Map<String, String> form, Map<String, String> request)
      throws IOException {
    String challenge =
        Base64Url.encode(
            HashUtil.getMessageDigest("SHA-256")
                .digest(form.get("code_verifier").getBytes(StandardCharsets.UTF_8)));
    if (request == null
        || !client.equals(request.get("client_id"))
        || !Objects.equals(request.get("redirect_uri"), form.get("redirect_uri"))
        || !"S256".equals(request.get("code_challenge_method"))
        || !challenge.equals(request.get("code_challenge"))) {
      refuse(exchange, "invalid_grant");
    } else {
      issue(exchange, client, request.get("nonce"), request.get("scope"), true);
    }
  }

  private void refresh(HttpExchange exchange, String client, String token, String scopes)
      throws IOException {
    behavior.refreshedScopes = scopes;
    refreshes.incrementAndGet();
    behavior.beforeRefresh.run();
    if (behavior.refreshStatus != 200) {
      answer(
          exchange, behavior.refreshStatus, "{\"error\":\"%s\"}".formatted(behavior.refreshError));
    } else if (refreshTokens.remove(token, client)) {
      issue(exchange, client, null, scopes, behavior.renewsIdTokens);
    } else {
      reusedRefreshTokens.incrementAndGet();
      refuse(exchange, "invalid_grant");
    }
  }

  private void issue(
      HttpExchange exchange, String client, String nonce, String scopes, boolean withIdToken)
      throws IOException {
    ObjectNode tokens =
        Mapper.json().createObjectNode().put("access_token", "unused").put("token_type", "Bearer");
    if (scopes != null) {
      tokens.put("scope", scopes);
    }
    if (behavior.givesRefreshTokens
        && (!behavior.needsOfflineAccess || String.valueOf(scopes).contains("offline_access"))) {
      String token = REFRESH_PREFIX + UUID.randomUUID();
      refreshTokens.put(token, client);
      tokens.put("refresh_token", token);
    }
    JwtClaims claims = claims();
    claims.setAudience(client);
    claims.setStringClaim("nonce", nonce);
    behavior.claims.accept(claims);
    try {
      answer(exchange, (withIdToken ? tokens.put("id_token", sign(claims)) : tokens).toString());
    } catch (JoseException e) {
      throw new IOException(e);
    }
  }

  private static void refuse(HttpExchange exchange, String error) throws IOException {
    answer(exchange, 400, "{\"error\":\"%s\"}".formatted(error));
  }

  private static Map<String, String> readForm(HttpExchange exchange) throws IOException {
    return parseForm(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
  }

  private static Map<String, String> parseForm(String text) {
    Map<String, String> form = new HashMap<>();
    for (String field : text.split("&")) {
      String[] parts = field.split("=", 2);
      form.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
    }
    return form;
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Settings that accept this issuer's tokens for {@code capi}. */
  public OidcSettings settings() {
    return settings(Optional.empty());
  }

  public OidcSettings settings(Optional<String> cliClient) {
    return new OidcSettings(
        url(),
        "capi",
        cliClient,
        Optional.empty(),
        Optional.empty(),
        "sub",
        "oidc:",
        "groups",
        "oidc:");
  }

  /** Claims that are accepted. */
  public JwtClaims claims() {
    JwtClaims claims = new JwtClaims();
    claims.setIssuer(url());
    claims.setAudience("capi");
    claims.setSubject("olga");
    claims.setStringListClaim("groups", List.of("viewers", "capi:admins"));
    claims.setExpirationTimeMinutesInTheFuture(5);
    return claims;
  }

  public String sign(JwtClaims claims) throws JoseException {
    return sign(claims, key);
  }

  static String sign(JwtClaims claims, PublicJsonWebKey key) throws JoseException {
    JsonWebSignature signature = new JsonWebSignature();
    signature.setPayload(claims.toJson());
    signature.setKey(key.getPrivateKey());
    signature.setKeyIdHeaderValue(key.getKeyId());
    signature.setAlgorithmHeaderValue("ES256");
    return signature.getCompactSerialization();
  }

  static PublicJsonWebKey key(String id) throws JoseException {
    PublicJsonWebKey made = EcJwkGenerator.generateJwk(EllipticCurves.P256);
    made.setKeyId(id);
    made.setAlgorithm("ES256");
    return made;
  }

  /** From now on tokens are signed with another key. */
  void rotate() throws JoseException {
    key = key("second");
  }

  private static void answer(HttpExchange exchange, String json) throws IOException {
    answer(exchange, 200, json);
  }

  private static void answer(HttpExchange exchange, int code, String json) throws IOException {
    byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().add("Content-Type", "application/json");
    exchange.sendResponseHeaders(code, bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
