package io.clusterapi.gateway.access;

import io.clusterapi.http.protocol.ApiFailure;
import java.time.Instant;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.consumer.ErrorCodes;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtContext;
import org.jose4j.lang.UnresolvableKeyException;

/**
 * Explains why an OIDC token was rejected. The library's own message quotes all claims, so it is
 * never shown or logged.
 */
final class TokenRejections {
  private TokenRejections() {}

  static ApiFailure explain(InvalidJwtException failure, OidcSettings settings) {
    JwtContext context = failure.getJwtContext();
    JwtClaims claims = context == null ? null : context.getJwtClaims();
    if (claims == null || !settings.issuer().equals(claims.getClaimValue("iss"))) {
      return Authentication.refuseForeignToken();
    }
    if (failure.getCause() instanceof UnresolvableKeyException) {
      return AccountTokens.refuse(
          "the token is signed with a key that its issuer does not publish");
    }
    if (failure.hasErrorCode(ErrorCodes.AUDIENCE_INVALID)
        || failure.hasErrorCode(ErrorCodes.AUDIENCE_MISSING)) {
      String expected = String.join(" or ", settings.audiences());
      return reject(
          isAccessToken(context)
              ? "the token is an access token; send an ID token of the client " + expected
              : "the token was issued to another client; its claim aud must contain " + expected);
    }
    if (failure.hasExpired()) {
      return AccountTokens.refuse("the token expired at " + readTime(claims, "exp"));
    }
    if (failure.hasErrorCode(ErrorCodes.NOT_YET_VALID)) {
      return reject(
          "the token is not valid before %s; compare the clocks of the gateway and the issuer"
              .formatted(readTime(claims, "nbf")));
    }
    if (failure.hasErrorCode(ErrorCodes.EXPIRATION_MISSING)) {
      return reject("the token has no expiry time (claim exp)");
    }
    if (failure.hasErrorCode(ErrorCodes.SIGNATURE_INVALID)) {
      return AccountTokens.refuse("the token's signature is invalid");
    }
    return reject("the token is malformed, or is not signed with an RSA or ECDSA algorithm");
  }

  static ApiFailure reject(String cause) {
    return ApiFailure.of(401, "Unauthorized", cause);
  }

  /** RFC 9068 has a type for them. Keycloak, Entra ID and Okta mark them in the claims. */
  private static boolean isAccessToken(JwtContext context) {
    JwtClaims claims = context.getJwtClaims();
    return claims.hasClaim("scp")
        || claims.hasClaim("scope")
        || "Bearer".equals(claims.getClaimValue("typ"))
        || context.getJoseObjects().stream()
            .anyMatch(signed -> "at+jwt".equals(signed.getObjectHeader("typ")));
  }

  private static String readTime(JwtClaims claims, String name) {
    return claims.getClaimValue(name) instanceof Number seconds
            && Math.abs(seconds.doubleValue()) < Instant.MAX.getEpochSecond() / 2.0
        ? Instant.ofEpochSecond(seconds.longValue()).toString()
        : "an invalid time";
  }
}
