package io.clusterapi.provider.secret;

import io.clusterapi.http.ServiceClient;
import io.clusterapi.loop.credential.CredentialChanges;
import io.clusterapi.loop.credential.Origin;
import io.clusterapi.loop.operation.OperationFailure;
import io.fabric8.kubernetes.api.model.Secret;
import io.smallrye.mutiny.Uni;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the values of a Secret at each use, so the next call has the renewed ones. No message
 * contains a value.
 */
public final class SecretValues {
  private static final String CREDENTIALS_UNAVAILABLE = "CredentialsUnavailable";

  private final SecretSource source;
  private final String what;
  private final String missing;
  private final String unavailable;
  private final Duration again;

  /**
   * @param what the contents of the Secret, for messages: {@code bootstrap data}
   * @param missing reason when the Secret or one of its keys is missing
   * @param unavailable reason when it cannot be read at the moment
   * @param again pause before the next try when the Secret is missing
   */
  public SecretValues(
      SecretSource source, String what, String missing, String unavailable, Duration again) {
    this.source = source;
    this.what = what;
    this.missing = missing;
    this.unavailable = unavailable;
    this.again = again;
  }

  /** Credentials of an identity. */
  public static SecretValues credentials(ServiceClient reader) {
    return credentials(reader::secret);
  }

  /** Like {@link #credentials(ServiceClient)}, from another source. */
  public static SecretValues credentials(SecretSource source) {
    return new SecretValues(
        source,
        "credentials",
        "CredentialsNotFound",
        CREDENTIALS_UNAVAILABLE,
        Duration.ofSeconds(10));
  }

  /** Whether credentials were not read because the service with the Secrets did not answer. */
  public static boolean isOutage(Throwable failure) {
    return failure instanceof OperationFailure known
        && known.reason().equals(CREDENTIALS_UNAVAILABLE);
  }

  /**
   * The values of a Secret.
   *
   * @param wanted required keys
   * @return fails with a classified {@link OperationFailure} that names the Secret and the keys
   */
  public Uni<Values> read(String namespace, String name, String... wanted) {
    return source
        .secret(namespace, name)
        .map(found -> values(found, namespace, name, List.of(wanted)))
        .onFailure(ServiceClient.Failure.class)
        .transform(failure ->
            OperationFailure.throttled(
                unavailable,
                "The %s in Secret %s/%s could not be fetched: %s"
                    .formatted(what, namespace, name, failure.getMessage()),
                Duration.ofSeconds(1)));
  }

  private Values values(
      Optional<Secret> found, String namespace, String name, List<String> wanted) {
    Map<String, byte[]> values = new HashMap<>();
    found.map(Secret::getData).orElse(Map.of()).forEach((key, text) -> put(values, key, text));
    List<String> absent = wanted.stream().filter(key -> !values.containsKey(key)).toList();
    if (found.isPresent() && absent.isEmpty()) {
      return new Values(values, Origin.secret(namespace, name));
    }
    throw OperationFailure.throttled(
            missing,
            "Expected the %s%s of Secret %s/%s, found %s"
                .formatted(
                    what,
                    wanted.isEmpty() ? "" : " under " + keys(wanted.stream()),
                    namespace,
                    name,
                    found.isEmpty()
                        ? "no such Secret"
                        : values.isEmpty() ? "no keys" : keys(values.keySet().stream().sorted())),
            again)
        .untilChangeOf(CredentialChanges.secret(namespace, name));
  }

  private static void put(Map<String, byte[]> values, String key, String text) {
    try {
      values.put(key, Base64.getDecoder().decode(text));
    } catch (IllegalArgumentException _) {
      // The value is not base64. It counts as missing, and no message shows it, since it may be the
      // plain secret.
      values.remove(key);
    }
  }

  private static String keys(Stream<String> keys) {
    return String.join(", ", keys.map(key -> "key " + key).toList());
  }

  /** The values of a Secret. {@code toString} shows only the keys. */
  public static final class Values {
    private final Map<String, byte[]> values;
    private final Origin origin;

    Values(Map<String, byte[]> values, Origin origin) {
      this.values = values;
      this.origin = origin;
    }

    public Origin origin() {
      return origin;
    }

    /** The bytes under a key; null without that key. */
    public byte[] bytes(String key) {
      return values.get(key);
    }

    /** The UTF-8 text under a key without surrounding white space; empty without that key. */
    public Optional<String> text(String key) {
      return Optional.ofNullable(values.get(key))
          .map(bytes -> new String(bytes, StandardCharsets.UTF_8).trim());
    }

    @Override
    public String toString() {
      return "values of " + values.keySet();
    }
  }
}
