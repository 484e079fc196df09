package io.clusterapi.simulator.workload.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.simulator.workload.pki.Authority;
import io.clusterapi.simulator.workload.store.Json;
import io.clusterapi.simulator.workload.store.ObjectKey;
import io.clusterapi.simulator.workload.store.ObjectStore;
import io.clusterapi.simulator.workload.store.StoredObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Signed tokens of service accounts. One that is bound to a Pod ends with it, and every one ends
 * with its account.
 */
public final class ServiceAccountTokens {
  /** The issuer, and the audience of tokens that are for the API server itself. */
  public static final String ISSUER = "https://kubernetes.default.svc.cluster.local";

  private static final Base64.Encoder ENCODER = Base64.getUrlEncoder().withoutPadding();
  private static final String DETAILS = "kubernetes.io";

  private final ObjectStore store;
  private final Clock clock;
  private final PrivateKey key;
  private final PublicKey publicKey;

  public ServiceAccountTokens(ObjectStore store, Clock clock, ClusterKeys keys) {
    this.store = store;
    this.clock = clock;
    try {
      this.key = Authority.privateKey(keys.tokenKey());
      this.publicKey = Authority.publicKey(keys.tokenPublicKey());
    } catch (InvalidKeyException e) {
      throw new IllegalStateException("the key of service account tokens is unreadable", e);
    }
  }

  /**
   * A new token.
   *
   * @param pod the Pod it is bound to, or null
   * @param audiences for whom it is, the API server when empty
   */
  public String issue(JsonNode account, JsonNode pod, List<String> audiences, Duration validity) {
    Instant now = clock.instant();
    String namespace = account.at("/metadata/namespace").asText();
    ObjectNode claims = Json.object().put("iss", ISSUER);
    (audiences.isEmpty() ? List.of(ISSUER) : audiences).forEach(claims.withArray("aud")::add);
    claims.put("iat", now.getEpochSecond()).put("nbf", now.getEpochSecond());
    claims.put("exp", now.plus(validity).getEpochSecond());
    claims.put("sub", user(namespace, account.at("/metadata/name").asText()));
    ObjectNode details = claims.putObject(DETAILS).put("namespace", namespace);
    details.set("serviceaccount", reference(account));
    if (pod != null) {
      details.set("pod", reference(pod));
    }
    String algorithm = key.getAlgorithm().equals("RSA") ? "RS256" : "ES256";
    String signed =
        encode(Json.bytes(Json.object().put("alg", algorithm).put("typ", "JWT")))
            + "."
            + encode(Json.bytes(claims));
    try {
      Signature signer = Signature.getInstance(signature());
      signer.initSign(key);
      signer.update(signed.getBytes(StandardCharsets.US_ASCII));
      return signed + "." + encode(signer.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot sign a token", e);
    }
  }

  private static String user(String namespace, String name) {
    return "system:serviceaccount:" + namespace + ":" + name;
  }

  private static ObjectNode reference(JsonNode object) {
    return Json.object()
        .put("name", object.at("/metadata/name").asText())
        .put("uid", object.at("/metadata/uid").asText());
  }

  private static String encode(byte[] bytes) {
    return ENCODER.encodeToString(bytes);
  }

  private String signature() {
    return key.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSAinP1363Format";
  }

  /** The user of a token that holds for one of the audiences. */
  Optional<User> user(String token, List<String> audiences) {
    return claims(token)
        .filter(claims -> Json.stream(claims.path("aud")).anyMatch(a -> isOneOf(a, audiences)))
        .filter(claims -> claims.path("exp").asLong() > clock.instant().getEpochSecond())
        .filter(claims -> exists("serviceaccounts", claims, "serviceaccount"))
        .filter(claims -> !claims.path(DETAILS).has("pod") || exists("pods", claims, "pod"))
        .map(ServiceAccountTokens::user);
  }

  private static boolean isOneOf(JsonNode audience, List<String> audiences) {
    return audiences.isEmpty()
        ? audience.asText().equals(ISSUER)
        : audiences.contains(audience.asText());
  }

  private boolean exists(String plural, JsonNode claims, String reference) {
    JsonNode details = claims.path(DETAILS);
    JsonNode wanted = details.path(reference);
    ObjectKey found =
        ObjectKey.core(plural, details.path("namespace").asText(), wanted.path("name").asText());
    return store
        .get(found)
        .map(StoredObject::node)
        .filter(object -> object.at("/metadata/uid").equals(wanted.path("uid")))
        .isPresent();
  }

  private static User user(JsonNode claims) {
    JsonNode details = claims.path(DETAILS);
    String namespace = details.path("namespace").asText();
    Map<String, List<String>> extra = new HashMap<>();
    if (details.has("pod")) {
      extra.put("authentication.kubernetes.io/pod-name", List.of(details.at("/pod/name").asText()));
      extra.put("authentication.kubernetes.io/pod-uid", List.of(details.at("/pod/uid").asText()));
    }
    return new User(
        claims.path("sub").asText(),
        details.at("/serviceaccount/uid").asText(),
        groups(namespace),
        extra);
  }

  /** The groups of every service account of the namespace. */
  static Set<String> groups(String namespace) {
    return Set.of(
        "system:serviceaccounts", "system:serviceaccounts:" + namespace, User.AUTHENTICATED);
  }

  private Optional<JsonNode> claims(String token) {
    String[] parts = token.split("\\.", -1);
    if (parts.length != 3) {
      return Optional.empty();
    }
    try {
      Signature verifier = Signature.getInstance(signature());
      verifier.initVerify(publicKey);
      verifier.update((parts[0] + "." + parts[1]).getBytes(StandardCharsets.US_ASCII));
      return verifier.verify(Base64.getUrlDecoder().decode(parts[2]))
          ? Optional.of(Json.read(Base64.getUrlDecoder().decode(parts[1]), false))
          : Optional.empty();
    } catch (GeneralSecurityException | IllegalArgumentException | IOException _) {
      return Optional.empty();
    }
  }
}
