package io.clusterapi.aws;

import static io.clusterapi.embedded.test.Patience.CALL_TIMEOUT;

import io.clusterapi.aws.cloud.client.IdentitySource;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.model.infrastructure.aws.AWSClusterRoleIdentitySpec;
import io.clusterapi.provider.contract.PretendSecrets;
import io.clusterapi.provider.secret.SecretValues;
import io.smallrye.mutiny.Uni;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** Identities in memory. The Secret of a static identity has the identity's name. */
final class DeclaredIdentities implements IdentitySource {
  static final String NAMESPACE = "capa-system";

  final Map<String, AWSClusterRoleIdentitySpec> roles = new ConcurrentHashMap<>();
  private final PretendSecrets secrets = new PretendSecrets();
  private volatile Executor reader = Runnable::run;

  /** Reads identities on this executor from now on. */
  void readOn(Executor executor) {
    reader = executor;
  }

  void keys(String name, String accessKey) {
    secrets.put(NAMESPACE, name, Map.of(ACCESS_KEY, accessKey, SECRET_KEY, "secret"));
  }

  void forgetKeys(String name) {
    secrets.remove(NAMESPACE, name);
  }

  @Override
  public Uni<SecretValues.Values> keys(String staticIdentity) {
    return SecretValues.credentials(secrets)
        .read(NAMESPACE, staticIdentity, ACCESS_KEY, SECRET_KEY)
        .emitOn(reader);
  }

  @Override
  public Uni<AWSClusterRoleIdentitySpec> role(String roleIdentity) {
    return Uni.createFrom()
        .item(() -> Optional.ofNullable(roles.get(roleIdentity)))
        .emitOn(reader)
        .map(found ->
            found.orElseThrow(() ->
                OperationFailure.throttled(
                    "CredentialsNotFound",
                    "AWSClusterRoleIdentity %s does not exist: create it".formatted(roleIdentity),
                    CALL_TIMEOUT)));
  }
}
