package io.clusterapi.controlplane.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.pki.RotationKeys;
import io.clusterapi.loop.persistence.StoredResource;
import io.clusterapi.model.conditions.Conditions;
import io.clusterapi.model.controlplane.KubeadmControlPlane;
import io.clusterapi.model.move.ClusterName;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The changes that a restore cannot take from the user's manifests, and that the newest backup
 * lacks: a cluster's keys, its first kubeconfig, and the fact that {@code kubeadm init} has run. It
 * does no I/O, and any thread may use it.
 */
final class UnsavedKeys {
  /** An object gets its timestamps before its commit, and perhaps from another replica's clock. */
  private static final Duration COMMIT_DELAY = Duration.ofSeconds(5);

  private final Map<String, Change> byUid = new HashMap<>();
  private Saved saved = Saved.NOTHING;

  /**
   * How far a backup reaches.
   *
   * @param revision of this service's store, read before the backup began; 0 if it is unknown
   */
  record Saved(long revision, Instant takenAt) {
    static final Saved NOTHING = new Saved(0, Instant.EPOCH);
  }

  /**
   * @param at when it happened; the end of time if every revision of the object counts
   */
  private record Change(ClusterName cluster, long revision, Instant at) {
    boolean isIn(Saved backup) {
      return revision <= backup.revision() || at.isBefore(backup.takenAt().minus(COMMIT_DELAY));
    }
  }

  /** Takes note of an object as it is stored. */
  synchronized void see(StoredResource object) {
    findTime(object)
        .map(at -> new Change(clusterOf(object), object.revision(), at))
        .filter(change -> !change.isIn(saved))
        .ifPresent(change ->
            byUid.merge(
                object.uid(),
                change,
                // A later revision with the same time only repeats the change.
                (known, next) ->
                    known.revision() > next.revision() || isRepeated(known, next) ? known : next));
  }

  synchronized void forget(StoredResource deleted) {
    byUid.remove(deleted.uid());
  }

  synchronized void markSaved(Saved backup) {
    saved = backup;
    byUid.values().removeIf(change -> change.isIn(backup));
  }

  synchronized boolean isEmpty() {
    return byUid.isEmpty();
  }

  synchronized List<ClusterName> clusters() {
    return byUid.values().stream().map(Change::cluster).distinct().sorted().toList();
  }

  private static boolean isRepeated(Change known, Change next) {
    return !next.at().equals(Instant.MAX) && known.at().equals(next.at());
  }

  private static Optional<Instant> findTime(StoredResource object) {
    if (object.kind().type() == KubeadmControlPlane.class) {
      List<Condition> conditions = Conditions.read(object.object());
      return Conditions.lastTransition(conditions, "Initialized")
          .filter(_ -> Conditions.isTrue(conditions, "Initialized"));
    }
    if (object.kind().type() != Secret.class || object.cluster().isEmpty()) {
      return Optional.empty();
    }
    if (object.name().equals(ClusterSecrets.kubeconfigName(object.cluster()))) {
      // A managed control plane has no other Secret. It renews this one every few minutes.
      return Optional.of(object.object().at("/metadata/creationTimestamp"))
          .filter(JsonNode::isTextual)
          .map(time -> Instant.parse(time.asText()));
    }
    return holdsKeys(object) ? Optional.of(Instant.MAX) : Optional.empty();
  }

  private static boolean holdsKeys(StoredResource secret) {
    return Stream.of(CertificatePurpose.values())
            .anyMatch(purpose -> secret.name().equals(purpose.secretName(secret.cluster())))
        || secret
            .name()
            .equals(
                RotationKeys.secretName(
                    secret.object().at("/metadata/ownerReferences/0/uid").asText()));
  }

  private static ClusterName clusterOf(StoredResource object) {
    return new ClusterName(object.namespace(), object.cluster());
  }
}
