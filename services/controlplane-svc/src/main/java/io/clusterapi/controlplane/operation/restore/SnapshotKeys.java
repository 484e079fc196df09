package io.clusterapi.controlplane.operation.restore;

import io.clusterapi.controlplane.operation.cluster.Request;
import io.clusterapi.controlplane.pki.CertificatePurpose;
import io.clusterapi.controlplane.pki.ClusterCertificates;
import io.clusterapi.controlplane.pki.ClusterSecrets;
import io.clusterapi.controlplane.pki.Credentials;
import io.clusterapi.controlplane.storage.SnapshotManifest;
import io.clusterapi.model.operations.Protection;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides which of a snapshot's keys a restore gives to a cluster. A Secret that a rotation has
 * changed keeps its current key, so the old one stays worthless.
 *
 * @param existing the authorities whose Secrets exist
 */
record SnapshotKeys(Request request, ClusterCertificates existing, SnapshotManifest manifest) {
  /**
   * Refuses keys that do not fit the cluster.
   *
   * @return the Secrets that were lost
   */
  List<HasMetadata> check() {
    List<HasMetadata> lost = new ArrayList<>();
    for (CertificatePurpose purpose : purposes()) {
      String secret = purpose.secretName(manifest.cluster());
      if (existing.get(purpose).isEmpty()) {
        refuseRetired(purpose);
        lost.add(toSecret(purpose));
      } else if (differs(purpose) && !isReplaceable(purpose)) {
        throw SnapshotFit.refusal(
            "AuthoritiesDiffer",
            SnapshotFit.isRecovery(request)
                ? ("contains a different key than Secret %s, and the restore cannot overwrite that Secret."
                        + " If you supplied that Secret, annotate it with %s=true and delete it."
                        + " If a credential rotation is changing the Secret, finish the rotation")
                    .formatted(secret, Protection.ALLOW_DELETION)
                : ("has a different key than Secret %s; choose a newer snapshot."
                        + " If the key in that Secret is the wrong one, annotate the Secret with %s=true"
                        + " and delete it, so that it is restored from the snapshot")
                    .formatted(secret, Protection.ALLOW_DELETION));
      }
    }
    return lost;
  }

  /** The Secrets that replace those which were generated for a newly declared Cluster. */
  List<HasMetadata> replaceGenerated() {
    return purposes().stream()
        .filter(purpose -> differs(purpose) && isReplaceable(purpose))
        .map(this::toSecret)
        .toList();
  }

  private void refuseRetired(CertificatePurpose purpose) {
    if (isRetired(purpose, saved(purpose).signerId())
        && !request.json().path("allowRetiredKeys").asBoolean()) {
      throw SnapshotFit.refusal(
          "RetiredKey",
          ("would restore the missing Secret %s with a key that a credential rotation has retired;"
                  + " recreate that Secret with its current key, or choose a snapshot from after the rotation."
                  + " To restore the retired key anyway, set spec.allowRetiredKeys (--allow-retired-keys);"
                  + " the retired credentials then work again, and you must replace the workers")
              .formatted(purpose.secretName(manifest.cluster())));
    }
  }

  /** A snapshot from the middle of a rotation also trusts the key that was retired afterwards. */
  private HasMetadata toSecret(CertificatePurpose purpose) {
    Credentials saved = saved(purpose);
    return ClusterSecrets.certificate(
        new Request(request.json().path("controlPlane")).scope(),
        purpose,
        isRetired(purpose, saved.signerId())
            ? saved
            : saved.distrusting(id -> isRetired(purpose, id)));
  }

  /** No generation is retired of a key that was never rotated. */
  private boolean isRetired(CertificatePurpose purpose, String signer) {
    List<String> inUse = new Request(request.json().path("signersInUse")).texts(purpose.suffix());
    return !inUse.isEmpty() && !inUse.contains(signer);
  }

  /** Whether the Secret has another key, and no rotation explains that. */
  private boolean differs(CertificatePurpose purpose) {
    return !request.texts("knownSigners").contains(saved(purpose).signerId())
        && existing.get(purpose).filter(current -> !isSame(current, saved(purpose))).isPresent();
  }

  /** A renewed certificate keeps its key, and a key may be written in another form. */
  static boolean isSame(Credentials current, Credentials saved) {
    return current.hasKey()
        && (current.key().equals(saved.key()) || current.certificate().equals(saved.certificate()));
  }

  private boolean isReplaceable(CertificatePurpose purpose) {
    return request.texts("replaceable").contains(purpose.suffix());
  }

  private Set<CertificatePurpose> purposes() {
    return new TreeSet<>(manifest.source().authorities().keySet());
  }

  private Credentials saved(CertificatePurpose purpose) {
    return manifest.source().authorities().get(purpose);
  }
}
