package io.clusterapi.gateway.access;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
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

  private final HttpServer server;

  /** The request behind each code that is not used yet. */
  private final Map<String, Map<String, String>> codes = new ConcurrentHashMap<>();

  private volatile PublicJsonWebKey key;
  public final AtomicInteger keysFetched = new AtomicInteger();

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
                 "authorization_endpoint": "URL/authorize", "token_endpoint": "URL/token"}
                """
                    .replace("URL", url())));
    server.createContext("/token", this::exchangeCode);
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

  private void exchangeCode(HttpExchange exchange) throws IOException {
    Map<String, String> form =
        parseForm(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
    // Like Okta, it takes the client's credentials from one place only.
    if (exchange.getRequestHeaders().containsKey("Authorization")
        && (form.containsKey("client_id") || form.containsKey("client_secret"))) {
      answer(exchange, 400, "{\"error\":\"invalid_request\"}");
      return;
    }
    Map<String, String> request = codes.remove(form.get("code"));
    String client =
        Base64.encode("capi:a%20secret%3A%20of%20the%20client".getBytes(StandardCharsets.UTF_8));
    String challenge =
        Base64Url.encode(
            HashUtil.getMessageDigest("SHA-256")
                .digest(form.get("code_verifier").getBytes(StandardCharsets.UTF_8)));
    if (request == null
        || !("Basic " + client).equals(exchange.getRequestHeaders().getFirst("Authorization"))
        || !"authorization_code".equals(form.get("grant_type"))
        || !request.get("redirect_uri").equals(form.get("redirect_uri"))
        || !"S256".equals(request.get("code_challenge_method"))
        || !challenge.equals(request.get("code_challenge"))) {
      answer(exchange, 400, "{\"error\":\"invalid_grant\"}");
      return;
    }
    JwtClaims claims = claims();
    claims.setStringClaim("nonce", request.get("nonce"));
    try {
      answer(exchange, "{\"id_token\":\"%s\"}".formatted(sign(claims)));
    } catch (JoseException e) {
      throw new IOException(e);
    }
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
    return new OidcSettings(
        url(), "capi", Optional.empty(), Optional.empty(), "sub", "oidc:", "groups", "oidc:");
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
