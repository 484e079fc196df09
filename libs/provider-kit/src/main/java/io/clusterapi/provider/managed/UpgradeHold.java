package io.clusterapi.provider.managed;

import io.clusterapi.loop.plan.CheckGate;
import io.clusterapi.loop.plan.RolloutGate;
import io.clusterapi.loop.plan.RolloutGate.Distance;
import io.clusterapi.model.ManagedService;
import io.clusterapi.model.rollout.ReplacingFields;
import io.clusterapi.provider.lifecycle.InfraContract;
import io.clusterapi.rollout.Checkpoint;
import io.clusterapi.rollout.RolloutReport;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;

/**
 * Tells a {@link RolloutGate} of a managed control plane's upgrade. An upgrade that has begun is
 * finished.
 */
final class UpgradeHold {

  private UpgradeHold() {}

  static RolloutGate.Facts facts(
      HasMetadata plane, Optional<String> running, ManagedService service) {
    String declared = ManagedKind.normalize(InfraContract.declaredVersion(plane));
    Optional<String> behind =
        running.map(ManagedKind::normalize).filter(version -> service.isBehind(version, declared));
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
            declared,
            behind.orElse(null))
        .at(() ->
            new CheckGate.Position(
                begun && behind.isPresent() ? Checkpoint.Stage.Replacing : Checkpoint.Stage.Ready,
                List.of(behind.isPresent()),
                _ -> false));
  }
}
