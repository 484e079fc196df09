package io.clusterapi.rollout;

import io.clusterapi.model.Groups;
import io.clusterapi.model.rollout.ReplacingFields;
import io.clusterapi.model.rollout.RolloutAnnotations;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.Optional;

/**
 * What a provider adds to the records of a pool whose rollouts may be held.
 *
 * @param fingerprint of the infrastructure pool's {@link ReplacingFields}
 * @param launch the {@link #launchOf launch} that the list of outdated instances reflects, together
 *     with those fields; null while the provider changes the group
 * @param waits whether the provider keeps back those fields, or an update by the cloud
 */
public record PoolSettings(String fingerprint, String launch, boolean waits) {
  /** The annotation of {@code PoolInstancesObserved} that holds this record. */
  public static final String ANNOTATION = Groups.OPERATIONS + "/pool-settings";

  /**
   * The annotation of {@code PoolInstancesDesired} that asks for it. It lists the fingerprints that
   * the infrastructure pool and the bootstrap configuration may take.
   */
  public static final String RELEASED = Groups.OPERATIONS + "/released-settings";

  public static Optional<PoolSettings> of(Map<String, String> annotations) {
    return RolloutAnnotations.read(annotations, ANNOTATION, PoolSettings.class);
  }

  public static String launchOf(String version, String bootstrapRevision) {
    return version + "/" + bootstrapRevision;
  }

  /** Whether the annotations of a request keep this object of the pool from taking its spec. */
  public static boolean isHeld(Map<String, String> request, HasMetadata object) {
    return request.containsKey(RELEASED)
        && !request.get(RELEASED).contains(ReplacingFields.fingerprint(object));
  }
}
