package io.clusterapi.azure.cloud;

import io.clusterapi.http.ServiceClient;
import io.clusterapi.model.Kinds;
import io.fabric8.kubernetes.api.model.Secret;
import io.smallrye.mutiny.Uni;
import java.util.Optional;

/** Stores Secrets with azure.json. */
public interface Secrets {
  Uni<Optional<Secret>> read(String namespace, String name);

  /** Creates the Secret; false when one of that name exists. */
  Uni<Boolean> create(Secret secret);

  /** Replaces the Secret; false when it has been changed since it was read. */
  Uni<Boolean> replace(Secret secret);

  Uni<Void> delete(String namespace, String name);

  /** Uses the Secrets that all services share. */
  static Secrets over(ServiceClient services) {
    return new Secrets() {
      @Override
      public Uni<Optional<Secret>> read(String namespace, String name) {
        return services.secret(namespace, name);
      }

      @Override
      public Uni<Boolean> create(Secret secret) {
        return services.create(secret);
      }

      @Override
      public Uni<Boolean> replace(Secret secret) {
        return services.replace(secret);
      }

      @Override
      public Uni<Void> delete(String namespace, String name) {
        return services.delete(Kinds.of(Secret.class), namespace, name);
      }
    };
  }
}
