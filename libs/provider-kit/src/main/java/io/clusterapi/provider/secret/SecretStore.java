package io.clusterapi.provider.secret;

import io.clusterapi.http.ServiceClient;
import io.clusterapi.model.Kinds;
import io.fabric8.kubernetes.api.model.Secret;
import io.smallrye.mutiny.Uni;
import java.util.Optional;

/** The Secrets that all services share, for a provider that writes some. */
public interface SecretStore extends SecretSource {
  /**
   * Creates a Secret, or replaces it if it has a resource version. False if another writer was
   * first.
   */
  Uni<Boolean> write(Secret secret);

  Uni<Void> delete(String namespace, String name);

  static SecretStore of(ServiceClient client) {
    return new SecretStore() {
      @Override
      public Uni<Optional<Secret>> secret(String namespace, String name) {
        return client.secret(namespace, name);
      }

      @Override
      public Uni<Boolean> write(Secret secret) {
        return secret.getMetadata().getResourceVersion() == null
            ? client.create(secret)
            : client.replace(secret);
      }

      @Override
      public Uni<Void> delete(String namespace, String name) {
        return client.delete(Kinds.of(Secret.class), namespace, name);
      }
    };
  }
}
