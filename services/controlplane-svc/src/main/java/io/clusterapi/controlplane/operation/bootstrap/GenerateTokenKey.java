package io.clusterapi.controlplane.operation.bootstrap;

import io.clusterapi.controlplane.operation.cluster.Keys;
import io.clusterapi.controlplane.operation.cluster.OwnSecrets;
import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.planning.bootstrap.TokenKey;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;

/** Generates the Secret of a {@link TokenKey}. */
@ApplicationScoped
class GenerateTokenKey implements OperationHandler {
  private static final int KEY_BYTES = 32;

  private final OwnSecrets secrets;
  private final Keys keys;

  GenerateTokenKey(OwnSecrets secrets, Keys keys) {
    this.secrets = secrets;
    this.keys = keys;
  }

  @Override
  public String type() {
    return TokenKey.GENERATE;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    Request request = Request.of(attempt);
    String name = request.text(TokenKey.SECRET);
    return secrets
        .named(request.namespace(), Set.of(name))
        .map(found -> {
          if (!found.isEmpty()) {
            throw OperationFailure.terminal(
                "CertificatesUnusable",
                "Secret "
                    + name
                    + " exists, but does not contain this KubeadmConfig's key for bootstrap tokens; delete the Secret");
          }
          byte[] key = new byte[KEY_BYTES];
          keys.random().nextBytes(key);
          return new OperationResult(
              "{}",
              List.of(
                  ClusterSecrets.ofValue(request.scope(), name, HexFormat.of().formatHex(key))));
        });
  }
}
