package io.clusterapi.controlplane.operation.certificates;

import io.clusterapi.certificates.PkiException;
import io.clusterapi.controlplane.operation.cluster.Keys;
import io.clusterapi.controlplane.operation.cluster.OwnSecrets;
import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.controlplane.pki.ClusterCertificates;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.planning.certificates.Certificates;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationResult;
import io.fabric8.kubernetes.api.model.HasMetadata;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/** Generates a cluster's missing certificates. */
@Singleton
class GenerateCertificates extends KeyOperation {
  GenerateCertificates(OwnSecrets secrets, Keys keys, Clock clock) {
    super(secrets, keys, clock);
  }

  @Override
  public String type() {
    return Certificates.GENERATE;
  }

  @Override
  OperationResult generate(Request request, OwnSecrets.Access stored) {
    ClusterCertificates existing = stored.certificates();
    try {

      List<HasMetadata> made = new ArrayList<>();
      existing
          .generateMissing(request.settings(), keys, clock.instant(), keys.random())
          .byPurpose()
          .forEach((purpose, credentials) ->
              made.add(ClusterSecrets.certificate(request.scope(), purpose, credentials)));
      return new OperationResult("{}", made);
    } catch (PkiException | IllegalArgumentException e) {
      throw OperationFailure.terminal("CertificateGenerationFailed", e.getMessage());
    }
  }
}
