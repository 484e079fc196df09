package io.clusterapi.controlplane.operation.certificates;

import io.clusterapi.certificates.PkiException;
import io.clusterapi.controlplane.operation.cluster.Keys;
import io.clusterapi.controlplane.operation.cluster.OwnSecrets;
import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.controlplane.pki.AdminKubeconfig;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.pki.Credentials;
import io.clusterapi.controlplane.pki.KeyAlgorithm;
import io.clusterapi.controlplane.planning.certificates.KubeconfigUpkeep;
import io.clusterapi.loop.credential.KubeconfigProxy;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationResult;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;

/** Makes or renews the administrator's kubeconfig of a cluster. */
@Singleton
class IssueKubeconfig extends KeyOperation {
  IssueKubeconfig(OwnSecrets secrets, Keys keys, Clock clock) {
    super(secrets, keys, clock);
  }

  @Override
  public String type() {
    return KubeconfigUpkeep.ISSUE;
  }

  @Override
  OperationResult generate(Request request, OwnSecrets.Access stored) {
    try {
      Credentials authority =
          stored
              .certificates()
              .get(CertificatePurpose.CLUSTER_CA)
              .orElseThrow(
                  () -> new PkiException("tls.crt: the Secret of the cluster's CA does not exist"));
      String kubeconfig =
          AdminKubeconfig.create(
              request.cluster(),
              request.text("server"),
              request.text("serverName"),
              authority,
              KeyAlgorithm.of(request.text("algorithm")),
              keys,
              clock.instant(),
              keys.random());
      return new OperationResult(
          "{}",
          List.of(
              ClusterSecrets.kubeconfig(
                  request.scope(), KubeconfigProxy.carryOver(stored.kubeconfig(), kubeconfig))));
    } catch (PkiException | IllegalArgumentException e) {
      throw OperationFailure.terminal(
          "KubeconfigFailed",
          "Secret "
              + CertificatePurpose.CLUSTER_CA.secretName(request.cluster())
              + ": "
              + e.getMessage());
    }
  }
}
