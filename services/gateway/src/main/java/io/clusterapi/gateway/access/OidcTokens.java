package io.clusterapi.gateway.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.http.protocol.ApiFailure;
import io.clusterapi.model.Mapper;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jboss.logging.Logger;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwk.HttpsJwks;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumer;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.keys.resolvers.HttpsJwksVerificationKeyResolver;
import org.jose4j.lang.JoseException;

/**
 * Checks the ID tokens of one OpenID Connect issuer: signature, issuer, audience and life time. A
 * valid token and the issuer's keys are each cached for half a minute, so a key that the issuer has
 * withdrawn stops working within a minute.
 */
final class OidcTokens {
  private static final Logger LOG = Logger.getLogger(OidcTokens.class);
  private static final int MAX_CACHED_TOKENS = 1_000;
  private static final int CLOCK_SKEW_SECONDS = 30;
  private static final long KEYS_SURVIVE_AN_OUTAGE_SECONDS = 600;
  private static final Duration RECHECK = Duration.ofSeconds(30);
  private static final int RETRY_AFTER_SECONDS = 5;

  /**
   * Only asymmetric algorithms: with a symmetric algorithm, anybody could sign with the public key.
   */
  private static final AlgorithmConstraints ALGORITHMS =
      new AlgorithmConstraints(
          AlgorithmConstraints.ConstraintType.PERMIT,
          AlgorithmIdentifiers.RSA_USING_SHA256,
          AlgorithmIdentifiers.RSA_USING_SHA384,
          AlgorithmIdentifiers.RSA_USING_SHA512,
          AlgorithmIdentifiers.RSA_PSS_USING_SHA256,
          AlgorithmIdentifiers.RSA_PSS_USING_SHA384,
          AlgorithmIdentifiers.RSA_PSS_USING_SHA512,
          AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256,
          AlgorithmIdentifiers.ECDSA_USING_P384_CURVE_AND_SHA384,
          AlgorithmIdentifiers.ECDSA_USING_P521_CURVE_AND_SHA512);

  private final OidcSettings settings;
  private final Clock clock;
  private final IssuerClient issuer;
  private final AtomicReference<Instant> keysDueAt = new AtomicReference<>(Instant.MAX);
  private JwtConsumer consumer;
  private volatile HttpsJwks keys;

  private record Known(User user, Instant until, Instant checkedAt) {}

  private final Map<String, Known> known =
      new LinkedHashMap<>(64, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Known> eldest) {
          return size() > MAX_CACHED_TOKENS;
        }
      };

  OidcTokens(OidcSettings settings, IssuerClient issuer, Clock clock) {
    this.settings = settings;
    this.clock = clock;
    this.issuer = issuer;
  }

  /** Whether a bearer token has the form of a JWT: three parts. */
  static boolean isJwt(String token) {
    return token.chars().filter(c -> c == '.').count() == 2;
  }

  /** The user of a cached token that has not expired. */
  Optional<User> findCached(String hash) {
    synchronized (known) {
      Known found = known.get(hash);
      if (found == null) {
        return Optional.empty();
      }
      if (!found.until().isAfter(clock.instant())) {
        known.remove(hash);
        return Optional.empty();
      }
      return found.checkedAt().plus(RECHECK).isAfter(clock.instant())
          ? Optional.of(found.user())
          : Optional.empty();
    }
  }

  /** Whether a cached token is past the time that it names. */
  boolean hasExpired(String hash) {
    synchronized (known) {
      Known found = known.get(hash);
      return found != null
          && !found.until().minusSeconds(CLOCK_SKEW_SECONDS).isAfter(clock.instant());
    }
  }

  /**
   * Checks a token. Blocks while the issuer's keys are fetched.
   *
   * @param hash the key under which the token is cached
   * @throws ApiFailure 401 when it is not valid, 503 when the issuer's keys cannot be read
   */
  User check(String token, String hash) {
    return check(token, hash, Optional.empty());
  }

  /**
   * @param nonce the value that the token must have in this claim
   */
  User check(String token, String hash, Optional<String> nonce) {
    try {
      refreshKeys();
      JwtClaims claims = consumer().processToClaims(token);
      if (nonce.isPresent() && !nonce.get().equals(claims.getClaimValueAsString("nonce"))) {
        throw TokenRejections.reject(
            "the token was issued for a different sign-in attempt (its nonce claim does not match)");
      }
      User user = readUser(claims);
      Instant until =
          Instant.ofEpochSecond(claims.getExpirationTime().getValue() + CLOCK_SKEW_SECONDS);
      synchronized (known) {
        known.put(hash, new Known(user, until, clock.instant()));
      }
      return user;
    } catch (InvalidJwtException e) {
      if (causedByIo(e)) {
        throw reportMissingKeys(e);
      }
      // Not the library's message: it quotes the token's claims, which identify a person.
      LOG.debugf("an OIDC token was refused: error codes %s", codes(e));
      throw TokenRejections.explain(e, settings);
    } catch (MalformedClaimException _) {
      throw TokenRejections.reject("a claim of the token has the wrong type");
    } catch (IOException e) {
      throw reportMissingKeys(e);
    }
  }

  /** One caller reads the keys again. The others, and all during an outage, use the known keys. */
  private void refreshKeys() {
    Instant due = keysDueAt.get();
    if (!due.isAfter(clock.instant())
        && keysDueAt.compareAndSet(due, clock.instant().plus(RECHECK))) {
      try {
        keys.refresh();
      } catch (IOException | JoseException e) {
        LOG.debugf("the signing keys of %s cannot be read: %s", settings.issuer(), rootMessage(e));
      }
    }
  }

  private synchronized JwtConsumer consumer() throws IOException {
    if (consumer == null) {
      keys = new HttpsJwks(settings.keysUrl().isPresent() ? settings.keysUrl().get() : discover());
      keys.setSimpleHttpGet(issuer);
      keys.setRetainCacheOnErrorDuration(KEYS_SURVIVE_AN_OUTAGE_SECONDS);
      consumer =
          new JwtConsumerBuilder()
              .setVerificationKeyResolver(new HttpsJwksVerificationKeyResolver(keys))
              .setJwsAlgorithmConstraints(ALGORITHMS)
              .setExpectedIssuer(settings.issuer())
              .setExpectedAudience(settings.audiences().toArray(String[]::new))
              .setRequireExpirationTime()
              .setAllowedClockSkewInSeconds(CLOCK_SKEW_SECONDS)
              .build();
      keysDueAt.set(clock.instant().plus(RECHECK));
    }
    return consumer;
  }

  /** Reads the address of the issuer's keys from its discovery document. */
  private String discover() throws IOException {
    String address = settings.issuer().replaceAll("/+$", "") + "/.well-known/openid-configuration";
    JsonNode document = Mapper.json().readTree(issuer.get(address).getBody());
    if (!document.path("issuer").asText().equals(settings.issuer())) {
      throw new IOException(
          "%s reports the issuer \"%s\", which does not match capi.oidc.issuer"
              .formatted(address, document.path("issuer").asText()));
    }
    String keys = document.path("jwks_uri").asText();
    if (keys.isEmpty()) {
      throw new IOException(address + " has no jwks_uri; set capi.oidc.jwks-url");
    }
    return keys;
  }

  private User readUser(JwtClaims claims) throws MalformedClaimException {
    String name = claims.getClaimValueAsString(settings.usernameClaim());
    if (name == null || name.isBlank()) {
      LOG.warnf(
          "an OIDC token was rejected because it has no claim %s, which capi.oidc.username-claim"
              + " specifies as the user name",
          settings.usernameClaim());
      throw TokenRejections.reject(
          "the token has no claim %s, which capi.oidc.username-claim specifies as the user name"
              .formatted(settings.usernameClaim()));
    }
    // As in Kubernetes, an unverified address is refused. Some issuers send the flag as text.
    if (settings.usernameClaim().equals("email")
        && claims.hasClaim("email_verified")
        && !"true".equals(String.valueOf(claims.getClaimValue("email_verified")))) {
      throw TokenRejections.reject("the issuer has not verified the token's email address");
    }
    List<String> groups = new ArrayList<>();
    Object claim = claims.getClaimValue(settings.groupsClaim());
    if (claim instanceof String single) {
      groups.add(settings.groupsPrefix() + single);
    } else if (claim instanceof Collection<?> several) {
      several.forEach(group -> groups.add(settings.groupsPrefix() + group));
    }
    groups.add(Authentication.AUTHENTICATED);
    String subject = claims.getSubject();
    return new User(
            settings.usernamePrefix() + name, subject == null ? "" : subject, List.copyOf(groups))
        .with(Profile.of(claims.getClaimsMap()));
  }

  private ApiFailure reportMissingKeys(Exception e) {
    LOG.warnf("the signing keys of %s cannot be read: %s", settings.issuer(), rootMessage(e));
    return ApiFailure.unavailable(
        RETRY_AFTER_SECONDS,
        "the keys of the token's issuer (capi.oidc.issuer) cannot be read; try again shortly");
  }

  private static boolean causedByIo(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof IOException) {
        return true;
      }
    }
    return false;
  }

  private static String rootMessage(Throwable failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause.toString();
  }

  private static List<Integer> codes(InvalidJwtException e) {
    return e.getErrorDetails().stream().map(error -> error.getErrorCode()).toList();
  }
}
