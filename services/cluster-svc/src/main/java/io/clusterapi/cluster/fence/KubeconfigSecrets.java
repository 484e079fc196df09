package io.clusterapi.cluster.fence;

import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** The Secrets {@code CLUSTER-kubeconfig}. */
public final class KubeconfigSecrets {
  private KubeconfigSecrets() {}

  /** Empty if the Secret has no key named value. */
  public static Optional<String> read(Secret secret) {
    return Optional.ofNullable(secret.getData())
        .map(data -> data.get("value"))
        .map(value -> new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8));
  }
}
