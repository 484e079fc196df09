package io.clusterapi.provider.secret;

import io.fabric8.kubernetes.api.model.Secret;
import io.smallrye.mutiny.Uni;
import java.util.Optional;

/** A source of Secrets: {@code ServiceClient::secret} in a service. */
@FunctionalInterface
public interface SecretSource {
  /**
   * The Secret, or empty when there is none. Fails with {@link
   * io.clusterapi.http.ServiceClient.Failure} when Secrets cannot be read at the moment.
   */
  Uni<Optional<Secret>> secret(String namespace, String name);
}
