package io.clusterapi.provider.secret;

import io.clusterapi.http.ServiceClient;
import io.smallrye.mutiny.Uni;
import java.time.Duration;

/** Reads bootstrap data at the moment of use, and neither stores nor logs it. */
@FunctionalInterface
public interface BootstrapData {
  /**
   * The bytes under the key {@code value}. Fails with a classified failure when they are missing.
   */
  Uni<byte[]> read(String namespace, String secret);

  /** Reads the Secrets that all services share. */
  static BootstrapData from(ServiceClient reader) {
    return from(reader::secret);
  }

  /** Reads from this source. */
  static BootstrapData from(SecretSource source) {
    SecretValues values =
        new SecretValues(
            source,
            "bootstrap data",
            "WaitingForBootstrapData",
            "BootstrapDataUnavailable",
            Duration.ofSeconds(2));
    return (namespace, secret) ->
        values.read(namespace, secret, "value").map(found -> found.bytes("value"));
  }
}
