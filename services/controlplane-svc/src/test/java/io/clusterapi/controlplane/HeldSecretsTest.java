package io.clusterapi.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterapi.controlplane.config.ControlPlaneService;
import io.clusterapi.loop.runtime.TestCluster;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import org.junit.jupiter.api.Test;

class HeldSecretsTest {
  @Test
  void aHeldSecretIsWatched() {
    TestCluster namespace = new TestCluster(new ControlPlaneService(), "team", "");
    Secret secret =
        namespace.put(
            new SecretBuilder()
                .withNewMetadata()
                .withNamespace("team")
                .withName("keys")
                .withFinalizers("operations.clusterapi.io/used-by-aws")
                .endMetadata()
                .build());
    namespace.delete(secret);

    assertThat(namespace.reconcile().watchRequests().get(secret.getMetadata().getUid()))
        .containsKey("users");
  }
}
