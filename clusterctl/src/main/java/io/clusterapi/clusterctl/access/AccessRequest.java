package io.clusterapi.clusterctl.access;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.certificates.Pem;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.clusterctl.Failure;
import io.clusterapi.clusterctl.OperationObjects;
import io.clusterapi.clusterctl.Watch;
import io.clusterapi.clusterctl.progress.OperationClient;
import io.clusterapi.model.Groups;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.operations.Progress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Asks the management API for a credential. Only the public key leaves this machine.
 *
 * @param life empty for the management plane's default
 */
public record AccessRequest(
    String namespace, String cluster, String role, Optional<Duration> life) {
  private static final String KIND = "AccessGrant";
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /**
   * @throws Failure with the reason of a refusal
   */
  public Access send(ApiClient api) {
    KeyPair keys = generateKeys();
    String name = cluster + "-" + UUID.randomUUID().toString().substring(0, 8);
    ObjectNode spec =
        Mapper.json()
            .createObjectNode()
            .put("role", role)
            .put("publicKey", Pem.encode(keys.getPublic()));
    life.ifPresent(asked -> spec.put("expirationSeconds", asked.toSeconds()));
    new OperationClient(api, namespace, cluster).create(KIND, name, spec);
    return new Access(awaitGrant(api, name).path("status"), Pem.encode(keys.getPrivate()));
  }

  private ObjectNode awaitGrant(ApiClient api, String name) {
    AtomicReference<String> last = new AtomicReference<>("no controller has responded");
    CompletableFuture<ObjectNode> decided = new CompletableFuture<>();
    Watch watch =
        api.watch(
            OperationObjects.API_VERSION,
            KIND,
            namespace,
            Groups.CLUSTER_NAME_LABEL + "=" + cluster,
            () -> {},
            event -> {
              if (event.object().at("/metadata/name").asText().equals(name)) {
                last.set(OperationObjects.describe(event.object()));
                if (!OperationObjects.progress(event.object())
                    .state()
                    .equals(Progress.RECONCILING)) {
                  decided.complete(event.object());
                }
              }
            });
    try (watch) {
      ObjectNode grant =
          decided.completeOnTimeout(null, PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
      if (grant == null || !OperationObjects.progress(grant).isReady()) {
        throw new Failure(
            "No credential was issued for the cluster %s/%s. %s"
                .formatted(namespace, cluster, last.get()),
            "");
      }
      return grant;
    }
  }

  private static KeyPair generateKeys() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support P-256", e);
    }
  }
}
