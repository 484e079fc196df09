package io.clusterapi.aws.lifecycle;

import io.clusterapi.aws.planning.EksParts;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.RolloutGate;
import io.clusterapi.loop.plan.RolloutGate.Distance;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.infrastructure.aws.AWSManagedControlPlane;
import io.clusterapi.model.infrastructure.aws.EksVersion;
import io.clusterapi.model.rollout.ReplacingFields;
import io.clusterapi.model.rollout.RolloutReport;
import io.clusterapi.provider.part.Parts;
import java.util.Optional;

/** Holds the upgrade of an EKS control plane. An upgrade that has begun is finished. */
final class EksHold {
  private EksHold() {}

  static RolloutGate gate(AWSManagedControlPlane plane, Parts parts, ClusterSnapshot snapshot) {
    return RolloutGate.of(plane, snapshot, () -> facts(parts.asMarked(plane), parts));
  }

  /** The control plane with the version that EKS is to have for now. */
  static AWSManagedControlPlane asPermitted(
      AWSManagedControlPlane plane, Parts parts, ClusterSnapshot snapshot) {
    if (!gate(plane, parts, snapshot).isHeld()) {
      return plane;
    }
    AWSManagedControlPlane held = Mapper.copy(plane, AWSManagedControlPlane.class);
    held.getSpec().version = EksParts.runningVersion(parts).orElseThrow().toString();
    return held;
  }

  private static RolloutGate.Facts facts(AWSManagedControlPlane plane, Parts parts) {
    String declared = plane.getSpec().version;
    Optional<EksVersion> behind =
        EksParts.runningVersion(parts)
            .filter(
                running ->
                    EksVersion.parse(declared)
                        .filter(wanted -> running.minor() < wanted.minor())
                        .isPresent());
    // The call follows the permit at once.
    boolean begun =
        RolloutReport.of(plane.getMetadata().getAnnotations())
            .filter(RolloutReport::begun)
            .isPresent();
    return new RolloutGate.Facts(
        behind.isEmpty() ? Distance.REACHED : begun ? Distance.HALFWAY : Distance.OUTDATED,
        ReplacingFields.fingerprint(plane),
        null,
        0,
        EksPublishing.normalize(declared),
        behind.map(running -> EksPublishing.normalize(running.toString())).orElse(null));
  }
}
