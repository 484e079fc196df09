package io.clusterapi.controlplane.planning.bootstrap;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.pki.Credentials;
import io.clusterapi.controlplane.planning.cluster.ControlPlaneReason;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.cluster.Requests;
import io.clusterapi.loop.plan.Operation;
import io.clusterapi.planning.ChildNames;
import io.clusterapi.planning.Note;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Optional;

/**
 * The key from which a KubeadmConfig's {@link JoinToken}s derive. It is the CA's key. A control
 * plane provider may publish only the CA's certificate, and then each KubeadmConfig has a random
 * key in a Secret of its own.
 *
 * @param secret that Secret; empty for the CA's key
 */
public record TokenKey(Credentials authority, Optional<Secret> secret) {
  public static final String GENERATE = "generate-token-key";

  /** The field of an operation's request that names the Secret. */
  public static final String SECRET = "tokenKeySecret";

  static String secretName(BootstrapScope scope) {
    return ChildNames.child(Metadata.name(scope.object()) + "-token-key", 10, scope.uid(), SECRET);
  }

  /** Empty while the Secret is being generated. */
  static Optional<TokenKey> ensure(Credentials authority, BootstrapScope scope) {
    String name = secretName(scope);
    Optional<Secret> stored =
        scope
            .snapshot()
            .named(Secret.class, name)
            .filter(secret -> Metadata.isControlledBy(secret, scope.object()))
            .filter(secret -> ClusterSecrets.value(secret, "value").isPresent());
    Operation generation = scope.operation(GENERATE);
    Operation.Progress progress = generation.take(Requests.AFTER_FAILURE);
    if (stored.isPresent() || authority.hasKey()) {
      return Optional.of(new TokenKey(authority, stored));
    }
    if (progress == Operation.Progress.NOT_BEGUN) {
      generation.begin(
          scope.request().put(SECRET, name).toString(),
          Note.of(
              ControlPlaneReason.CreatingBootstrapToken,
              "the CA's Secret has no tls.key, so a separate key for bootstrap tokens is generated in Secret %s",
              name));
    }
    return Optional.empty();
  }

  /** Tells the user what a KubeadmConfig without a key waits for. */
  static String describeWait(BootstrapScope scope) {
    return scope.operation(GENERATE).describe("Generating a key for bootstrap tokens");
  }

  public String value() {
    return secret.map(ClusterSecrets::readValue).orElse(authority.key());
  }

  /** Changes when a token must be created again. It is no secret. */
  public String id() {
    return authority.trustId() + secret.map(_ -> "/" + ChildNames.token(value())).orElse("");
  }

  boolean isNewerThanToken(BootstrapScope scope) {
    return secret.isPresent()
        ? !id().equals(scope.memory().tokenAuthority())
        : scope.memory().isTokenOutdated(authority);
  }

  /** The request of an operation that derives a token. */
  ObjectNode request(BootstrapScope scope) {
    ObjectNode request = scope.request();
    secret.ifPresent(own -> request.put(SECRET, Metadata.name(own)));
    return request;
  }

  @Override
  public String toString() {
    return "TokenKey";
  }
}
