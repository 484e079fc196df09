package io.clusterapi.workload.kubeadm;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.workload.api.ApiConnection;
import io.clusterapi.workload.api.WorkloadException;
import io.clusterapi.workload.api.WorkloadException.Problem;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Bootstrap tokens of a workload cluster: Secrets of kube-system that its API server reads. */
public final class BootstrapTokens {
  /** How long a token lives unless it is refreshed, as upstream. */
  public static final Duration DEFAULT_TTL = Duration.ofMinutes(15);

  private static final String NAMESPACE = "kube-system";
  private static final String TYPE = "bootstrap.kubernetes.io/token";
  private static final String EXPIRATION = "expiration";
  private static final String TOKEN_SECRET = "token-secret";

  /** A larger difference between our clock and the API server's is corrected. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(30);

  private final ApiConnection connection;

  public BootstrapTokens(ApiConnection connection) {
    this.connection = connection;
  }

  /**
   * Creates a token. A repeated call with the same token, as after a crash, only extends its life.
   *
   * <p>The API server's clock decides when a token expires. If our clock were an hour behind, every
   * token would be expired and no machine could join. So the Secret's creation time corrects the
   * expiry.
   *
   * @throws WorkloadException CONFLICT when a token with another secret has this id
   */
  public void create(BootstrapToken token, Instant now, Duration ttl) {
    Map<String, String> data = new LinkedHashMap<>();
    data.put("token-id", base64(token.id()));
    data.put(TOKEN_SECRET, base64(token.secret()));
    data.put(EXPIRATION, base64(expiration(now, ttl)));
    data.put("usage-bootstrap-signing", base64("true"));
    data.put("usage-bootstrap-authentication", base64("true"));
    data.put("auth-extra-groups", base64("system:bootstrappers:kubeadm:default-node-token"));
    data.put("description", base64("token of Cluster API for a machine that joins"));
    Secret secret =
        new SecretBuilder()
            .withNewMetadata()
            .withNamespace(NAMESPACE)
            .withName(secretName(token.id()))
            .endMetadata()
            .withType(TYPE)
            .withData(data)
            .build();
    try {
      Secret created =
          connection.call(
              "create bootstrap token " + token.id(),
              () -> connection.client().secrets().resource(secret).create());
      Instant serverTime = createdAt(created).orElse(now);
      if (Duration.between(now, serverTime).abs().compareTo(MAX_CLOCK_SKEW) > 0) {
        refresh(token.id(), serverTime, ttl);
      }
    } catch (WorkloadException e) {
      if (e.problem() != Problem.CONFLICT || !extendIfSame(token, now, ttl)) {
        throw e;
      }
    }
  }

  private boolean extendIfSame(BootstrapToken token, Instant now, Duration ttl) {
    Secret existing = read(token.id());
    if (existing == null || !value(existing, TOKEN_SECRET).equals(token.secret())) {
      return false;
    }
    Instant serverTime = createdAt(existing).filter(now::isBefore).orElse(now);
    return refresh(token.id(), serverTime, ttl);
  }

  private static Optional<Instant> createdAt(Secret secret) {
    return Optional.ofNullable(secret.getMetadata().getCreationTimestamp()).map(Instant::parse);
  }

  /**
   * Extends a token's life to {@code ttl} from now.
   *
   * @return false when it no longer exists
   */
  public boolean refresh(String id, Instant now, Duration ttl) {
    ObjectNode patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("data").put(EXPIRATION, base64(expiration(now, ttl)));
    return connection.callIfPresent(
        "refresh bootstrap token " + id,
        () ->
            connection
                .client()
                .secrets()
                .inNamespace(NAMESPACE)
                .withName(secretName(id))
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString()));
  }

  /** When a token expires; empty if it does not exist or never expires. */
  public Optional<Instant> expiration(String id) {
    Secret secret = read(id);
    String text = secret == null ? "" : value(secret, EXPIRATION);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(java.time.OffsetDateTime.parse(text).toInstant());
    } catch (DateTimeException _) {
      throw new WorkloadException(
          Problem.OTHER,
          "Secret kube-system/" + secretName(id) + ": expiration is not an RFC 3339 time");
    }
  }

  /**
   * Deletes a token.
   *
   * @return false when it was already gone
   */
  public boolean delete(String id) {
    return connection.call(
        "delete bootstrap token " + id,
        () ->
            !connection
                .client()
                .secrets()
                .inNamespace(NAMESPACE)
                .withName(secretName(id))
                .delete()
                .isEmpty());
  }

  private Secret read(String id) {
    return connection.call(
        "get bootstrap token " + id,
        () -> connection.client().secrets().inNamespace(NAMESPACE).withName(secretName(id)).get());
  }

  private static String value(Secret secret, String key) {
    String data = secret.getData() == null ? null : secret.getData().get(key);
    return data == null ? "" : new String(Base64.getDecoder().decode(data), StandardCharsets.UTF_8);
  }

  private static String secretName(String id) {
    return "bootstrap-token-" + id;
  }

  private static String expiration(Instant now, Duration ttl) {
    return now.plus(ttl).truncatedTo(ChronoUnit.SECONDS).toString();
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
