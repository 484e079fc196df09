package io.clusterapi.gateway.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Mapper;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.jose4j.keys.HmacKey;
import org.jose4j.lang.JoseException;

/**
 * Signs and checks the tokens of ServiceAccounts. Each line of the services' token gives one key,
 * so both rotate together (ADR 0074).
 */
public final class AccountTokens {
  /** The issuer and the only audience. */
  public static final String AUDIENCE = "capi-gateway";

  private static final String KEY_PREFIX = "capi-account-";
  private static final String MAC = "HmacSHA256";

  /** The holder of a token can test guesses of the secret without asking anybody. */
  private static final int SHORTEST_SECRET = 32;

  private static final AlgorithmConstraints ALGORITHM =
      new AlgorithmConstraints(
          AlgorithmConstraints.ConstraintType.PERMIT, AlgorithmIdentifiers.HMAC_SHA256);

  private final Supplier<List<String>> secrets;
  private final StoredRights stored;
  private final Clock clock;

  /**
   * @param secrets the first signs, and all verify
   */
  public AccountTokens(Supplier<List<String>> secrets, StoredRights stored, Clock clock) {
    this.secrets = secrets;
    this.stored = stored;
    this.clock = clock;
  }

  /** The end of a token that begins now. */
  public Instant endAfter(Duration life) {
    return clock.instant().plus(life).truncatedTo(ChronoUnit.SECONDS);
  }

  public String sign(User account, Instant end) {
    String secret = secrets.get().getFirst();
    if (secret.length() < SHORTEST_SECRET) {
      throw ApiFailure.of(
          403,
          "Forbidden",
          "the first line of capi.internal.token-file is too short to sign tokens; replace it with at least %d random characters"
              .formatted(SHORTEST_SECRET));
    }
    JwtClaims claims = new JwtClaims();
    claims.setIssuer(AUDIENCE);
    claims.setAudience(AUDIENCE);
    claims.setSubject(account.name());
    claims.setStringClaim("uid", account.uid());
    claims.setIssuedAt(NumericDate.fromMilliseconds(clock.millis()));
    claims.setExpirationTime(NumericDate.fromSeconds(end.getEpochSecond()));
    JsonWebSignature signature = new JsonWebSignature();
    signature.setAlgorithmHeaderValue(AlgorithmIdentifiers.HMAC_SHA256);
    signature.setKeyIdHeaderValue(keyId(secret));
    signature.setKey(key(secret));
    signature.setPayload(claims.toJson());
    try {
      return signature.getCompactSerialization();
    } catch (JoseException e) {
      throw new IllegalStateException("cannot sign a token", e);
    }
  }

  /** The user of a token, which fails with 401 or 503. Empty if no plane has made the token. */
  Optional<Future<User>> findUser(String token) {
    JsonWebSignature signature = new JsonWebSignature();
    try {
      signature.setCompactSerialization(token);
    } catch (JoseException | RuntimeException _) {
      return Optional.empty();
    }
    return signature.getObjectHeader("kid") instanceof String id && id.startsWith(KEY_PREFIX)
        ? Optional.of(Future.succeededFuture().compose(_ -> confirm(verify(signature, token))))
        : Optional.empty();
  }

  private JsonNode verify(JsonWebSignature signature, String token) {
    String secret =
        secrets.get().stream()
            .filter(line -> keyId(line).equals(signature.getKeyIdHeaderValue()))
            .findFirst()
            .orElseThrow(() ->
                refuse(
                    "the token is from another management plane, or its signing key was retired"));
    signature.setAlgorithmConstraints(ALGORITHM);
    signature.setKey(key(secret));
    try {
      // Base64 has several spellings of the same signature.
      if (signature.verifySignature() && token.endsWith("." + signature.getEncodedSignature())) {
        return Mapper.json().readTree(signature.getPayload());
      }
    } catch (JoseException | IOException | ClassCastException _) {
      // The library's message may quote the token.
    }
    throw refuse("the token was altered or truncated, so its signature does not match");
  }

  private Future<User> confirm(JsonNode claims) {
    Instant end = Instant.ofEpochSecond(claims.path("exp").asLong());
    if (!clock.instant().isBefore(end)) {
      throw refuse("the token expired at " + end);
    }
    Right named = Impersonation.ofUser(claims.path("sub").asText());
    User user = User.ofAccount(named.namespace(), named.name(), claims.path("uid").asText());
    return stored
        .test(bindings ->
            bindings.findAccount(named.namespace(), named.name()).filter(user::equals).isPresent())
        .compose(exists ->
            exists
                ? Future.succeededFuture(user)
                : Future.failedFuture(
                    refuse(
                        "the token's ServiceAccount %s/%s was deleted"
                            .formatted(named.namespace(), named.name()))));
  }

  static ApiFailure refuse(String why) {
    return ApiFailure.of(401, "Unauthorized", why + "; get a new token");
  }

  private static String keyId(String secret) {
    return KEY_PREFIX + HexFormat.of().formatHex(derive(secret, "id"), 0, 8);
  }

  private static HmacKey key(String secret) {
    return new HmacKey(derive(secret, "key"));
  }

  private static byte[] derive(String secret, String purpose) {
    try {
      Mac mac = Mac.getInstance(MAC);
      mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), MAC));
      return mac.doFinal((KEY_PREFIX + purpose).getBytes(StandardCharsets.UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java has " + MAC, e);
    }
  }
}
