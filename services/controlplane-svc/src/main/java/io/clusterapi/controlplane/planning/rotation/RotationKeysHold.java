package io.clusterapi.controlplane.planning.rotation;

import io.clusterapi.controlplane.pki.RotationKeys;
import io.clusterapi.controlplane.planning.cluster.Metadata;
import io.clusterapi.controlplane.planning.state.Rotations;
import io.clusterapi.loop.plan.ClusterPlanner;
import io.clusterapi.loop.plan.ClusterSnapshot;
import io.clusterapi.loop.plan.Controller.Gone;
import io.clusterapi.loop.plan.Effect;
import io.clusterapi.loop.plan.Index;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.operations.CredentialRotation;
import io.clusterapi.planning.Note;
import io.clusterapi.planning.Reason;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the Secret with a running rotation's keys, even if somebody deletes it. The way on and the
 * way back both need it. The Secret is also released if its rotation was removed by force.
 */
public final class RotationKeysHold implements ClusterPlanner {
  private static final String FINALIZER = "operations.clusterapi.io/rotation-keys";

  private static final Index<Secret, Boolean> KEYS =
      Index.of(Secret.class, secret -> isOfRotation(secret) ? Boolean.TRUE : null);

  private enum HoldReason implements Reason {
    KeysInUse,
    KeysReleased
  }

  @Override
  public boolean isAffectedBy(Object change) {
    return change instanceof CredentialRotation
        || change instanceof Gone
        || (change instanceof Secret secret && isOfRotation(secret));
  }

  @Override
  public List<Effect> plan(ClusterSnapshot snapshot) {
    Optional<String> needed =
        Rotations.findRunning(snapshot)
            .map(rotation -> RotationKeys.secretName(Metadata.uid(rotation)));
    return snapshot.find(KEYS, true).stream()
        .flatMap(secret -> hold(secret, needed.equals(Optional.of(Metadata.name(secret)))).stream())
        .toList();
  }

  private static Optional<Effect> hold(Secret secret, boolean needed) {
    if (secret.hasFinalizer(FINALIZER) == needed || (needed && Metadata.isDeleting(secret))) {
      return Optional.empty();
    }
    Secret next = Mapper.copy(secret, Secret.class);
    Metadata.setFinalizer(next, FINALIZER, needed);
    return Optional.of(
        new Effect.Update(
            next,
            needed
                ? new Note(HoldReason.KeysInUse, "a running rotation needs these keys")
                : new Note(HoldReason.KeysReleased, "no rotation needs these keys any more")));
  }

  private static boolean isOfRotation(Secret secret) {
    return Metadata.name(secret).startsWith(RotationKeys.PREFIX);
  }
}
