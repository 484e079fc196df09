package io.clusterapi.controlplane.planning.rotation;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterCertificates;
import io.clusterapi.controlplane.pki.Credentials;
import io.clusterapi.controlplane.pki.KeyAlgorithm;
import io.clusterapi.controlplane.pki.RotationKeys;
import io.clusterapi.controlplane.pki.RotationWrite;
import io.clusterapi.controlplane.planning.FakeCluster;
import io.clusterapi.controlplane.planning.PlanningTable;
import io.clusterapi.controlplane.planning.cluster.Requests;
import io.clusterapi.controlplane.planning.state.Rotations;
import io.clusterapi.loop.plan.OperationIntent;
import io.clusterapi.model.Mapper;
import io.fabric8.kubernetes.api.model.Secret;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs the operation that writes a rotation's Secrets, for a {@link FakeCluster}. */
final class RotationWriter {
  private static final SecureRandom RANDOM = new SecureRandom();

  /** All credentials that the cluster has had, the oldest first. */
  final Map<CertificatePurpose, List<Credentials>> known = new EnumMap<>(CertificatePurpose.class);

  private final PlanningTable table;

  RotationWriter(FakeCluster cluster) {
    table = cluster.table;
    FakeCluster.CERTIFICATES
        .byPurpose()
        .forEach((purpose, first) -> known.put(purpose, new ArrayList<>(List.of(first))));
    cluster.handlers.put(Rotations.WRITE, this::write);
  }

  private void write(OperationIntent intent) {
    JsonNode request = Requests.parse(intent.request());
    Map<CertificatePurpose, String> replacements = new EnumMap<>(CertificatePurpose.class);
    request
        .path("replacements")
        .forEachEntry(
            (target, name) -> replacements.put(CertificatePurpose.ofTarget(target), name.asText()));
    RotationWrite write =
        new RotationWrite(
            FakeCluster.scope(request),
            FakeCluster.scope(request.path("controlPlane")),
            request
                .path("targets")
                .valueStream()
                .map(target -> CertificatePurpose.ofTarget(target.asText()))
                .toList(),
            replacements,
            RotationKeys.Mix.valueOf(request.path("mix").asText()),
            request.path("first").asBoolean());
    Map<String, Secret> stored = new HashMap<>();
    write
        .inputs()
        .forEach(name ->
            table.sharedNamed(Secret.class, name).ifPresent(found -> stored.put(name, found)));
    RotationWrite.Result result = write.run(stored, this::generate, table.now);
    table.succeed(intent, Mapper.valueToTree(result.trustIds()).toString(), result.secrets());
  }

  Credentials generate(CertificatePurpose purpose) {
    Credentials made =
        ClusterCertificates.generate(
            purpose,
            new ClusterCertificates.Settings(KeyAlgorithm.ECDSA_P256, 100, false),
            FakeCluster.KEYS,
            table.now,
            RANDOM);
    known.get(purpose).add(made);
    return made;
  }
}
