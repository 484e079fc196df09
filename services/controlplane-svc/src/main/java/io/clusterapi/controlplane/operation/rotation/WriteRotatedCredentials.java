package io.clusterapi.controlplane.operation.rotation;

import io.clusterapi.certificates.PkiException;
import io.clusterapi.controlplane.operation.cluster.Keys;
import io.clusterapi.controlplane.operation.cluster.OwnSecrets;
import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterCertificates;
import io.clusterapi.controlplane.pki.RotationKeys;
import io.clusterapi.controlplane.pki.RotationWrite;
import io.clusterapi.controlplane.planning.state.Rotations;
import io.clusterapi.loop.operation.OperationFailure;
import io.clusterapi.loop.operation.OperationHandler;
import io.clusterapi.loop.operation.OperationResult;
import io.clusterapi.loop.operation.OperationTry;
import io.clusterapi.model.Mapper;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Gives a cluster's Secrets the contents of a rotation's phase. The first call makes the keys. */
@Singleton
class WriteRotatedCredentials implements OperationHandler {
  private final OwnSecrets secrets;
  private final Keys keys;
  private final Clock clock;

  WriteRotatedCredentials(OwnSecrets secrets, Keys keys, Clock clock) {
    this.secrets = secrets;
    this.keys = keys;
    this.clock = clock;
  }

  @Override
  public String type() {
    return Rotations.WRITE;
  }

  @Override
  public int atOnce() {
    return Keys.MADE_AT_ONCE;
  }

  @Override
  public Uni<OperationResult> run(OperationTry attempt) {
    Request request = Request.of(attempt);
    RotationWrite write = read(request);
    return secrets
        .named(request.namespace(), write.inputs())
        .emitOn(Infrastructure.getDefaultWorkerPool())
        .map(stored ->
            write.run(
                stored,
                purpose ->
                    ClusterCertificates.generate(
                        purpose, request.settings(), keys, clock.instant(), keys.random()),
                clock.instant()))
        .map(result ->
            new OperationResult(
                Mapper.valueToTree(result.trustIds()).toString(), List.copyOf(result.secrets())))
        .onFailure(PkiException.class)
        .transform(
            e -> OperationFailure.transientProblem("CredentialsUnusable", e.getMessage(), e));
  }

  private static RotationWrite read(Request request) {
    Map<CertificatePurpose, String> replacements = new EnumMap<>(CertificatePurpose.class);
    request
        .json()
        .path("replacements")
        .forEachEntry(
            (target, name) -> replacements.put(CertificatePurpose.ofTarget(target), name.asText()));
    return new RotationWrite(
        request.scope(),
        new Request(request.json().path("controlPlane")).scope(),
        request.texts("targets").stream().map(CertificatePurpose::ofTarget).toList(),
        replacements,
        RotationKeys.Mix.valueOf(request.text("mix")),
        request.json().path("first").asBoolean());
  }
}
