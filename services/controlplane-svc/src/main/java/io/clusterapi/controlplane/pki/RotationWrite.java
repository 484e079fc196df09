package io.clusterapi.controlplane.pki;

import io.clusterapi.certificates.PkiException;
import io.fabric8.kubernetes.api.model.Secret;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Writes the Secrets of one phase of a rotation. Pure, given its keys and its randomness.
 *
 * @param rotation the owner of the Secret that keeps the old and the new keys
 * @param controlPlane the owner of a cluster's Secret that is written anew after its loss
 * @param replacements the name of the Secret with the user's new credentials, where there is one
 * @param first whether no phase has been written yet, so that new keys may be made
 */
public record RotationWrite(
    ClusterSecrets.Scope rotation,
    ClusterSecrets.Scope controlPlane,
    List<CertificatePurpose> targets,
    Map<CertificatePurpose, String> replacements,
    RotationKeys.Mix mix,
    boolean first) {

  /**
   * @param trustIds by the name of each rotated Secret
   */
  public record Result(List<Secret> secrets, Map<String, String> trustIds) {
    @Override
    public String toString() {
      return "Result" + trustIds;
    }
  }

  /** The names of the Secrets that it reads. */
  public Set<String> inputs() {
    Set<String> names = new HashSet<>(replacements.values());
    names.add(keysName());
    targets.forEach(purpose -> names.add(purpose.secretName(rotation.clusterName())));
    return names;
  }

  /**
   * @throws PkiException naming a Secret that is missing or unusable
   */
  public Result run(
      Map<String, Secret> stored,
      Function<CertificatePurpose, Credentials> generator,
      Instant now) {
    RotationKeys keys =
        first && !stored.containsKey(keysName())
            ? prepare(stored, generator, now)
            : RotationKeys.read(require(stored, keysName()));
    Secret kept = keys.toSecret(rotation, mix);
    if (stored.containsKey(keysName())) {
      kept.getMetadata().setFinalizers(stored.get(keysName()).getFinalizers());
    }
    List<Secret> secrets = new ArrayList<>(List.of(kept));
    Map<String, String> trustIds = new TreeMap<>();
    for (CertificatePurpose purpose : targets) {
      RotationKeys.Pair pair = keys.byPurpose().get(purpose);
      if (pair == null || !pair.mix(mix).hasKey()) {
        throw new PkiException(
            "Secret "
                + keysName()
                + " is missing a key that the rotation needs; restore the Secret from a backup");
      }
      String name = purpose.secretName(rotation.clusterName());
      Secret live =
          stored.containsKey(name)
              ? stored.get(name)
              : ClusterSecrets.certificate(controlPlane, purpose, pair.mix(mix));
      secrets.add(keys.apply(purpose, live, mix));
      trustIds.put(name, pair.mix(mix).trustId());
    }
    return new Result(secrets, trustIds);
  }

  private RotationKeys prepare(
      Map<String, Secret> stored,
      Function<CertificatePurpose, Credentials> generator,
      Instant now) {
    Map<CertificatePurpose, RotationKeys.Pair> pairs = new EnumMap<>(CertificatePurpose.class);
    for (CertificatePurpose purpose : targets) {
      Credentials old =
          ClusterSecrets.read(require(stored, purpose.secretName(rotation.clusterName())));
      boolean supplied = replacements.containsKey(purpose);
      Credentials next =
          supplied
              ? ClusterSecrets.read(require(stored, replacements.get(purpose)))
              : generator.apply(purpose);
      RotationKeys.checkReplacement(purpose, old, next, now);
      pairs.put(purpose, new RotationKeys.Pair(old, next, supplied));
    }
    return new RotationKeys(pairs);
  }

  private String keysName() {
    return RotationKeys.secretName(rotation.owner().getUid());
  }

  private static Secret require(Map<String, Secret> stored, String name) {
    if (!stored.containsKey(name)) {
      throw new PkiException("Secret " + name + " does not exist; restore it from a backup");
    }
    return stored.get(name);
  }
}
