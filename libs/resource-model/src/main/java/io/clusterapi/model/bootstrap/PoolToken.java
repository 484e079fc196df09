package io.clusterapi.model.bootstrap;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Optional;

/**
 * When the join token in a pool's bootstrap data expires. It names the data's Secret, because
 * release 0.7 renews the token and leaves the annotation unchanged.
 */
public record PoolToken(String dataSecretName, Instant expiresAt) {
  /** An annotation of the bootstrap configuration, in the form {@code SECRET TIME}. */
  public static final String ANNOTATION = "capi.clusterapi.io/bootstrap-token-expiry";

  /** Empty unless the annotation describes the data in this Secret. */
  public static Optional<PoolToken> find(Map<String, String> annotations, String dataSecretName) {
    String prefix = dataSecretName + " ";
    try {
      return Optional.ofNullable(annotations.get(ANNOTATION))
          .filter(value -> value.startsWith(prefix))
          .map(value -> Instant.parse(value.substring(prefix.length())))
          .map(time -> new PoolToken(dataSecretName, time));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  public String toAnnotation() {
    return dataSecretName + " " + expiresAt;
  }
}
