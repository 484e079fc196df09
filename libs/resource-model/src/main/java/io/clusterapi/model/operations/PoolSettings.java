package io.clusterapi.model.operations;

import io.clusterapi.model.Groups;
import java.util.Map;
import java.util.Optional;

/**
 * What a provider adds to the records of a pool whose rollouts may be held.
 *
 * @param fingerprint of the infrastructure pool's {@link ReplacingFields}
 * @param launch the {@link #launchOf launch} that the list of outdated instances reflects, together
 *     with those fields; null while the provider changes the group
 * @param waits whether the provider keeps back an update by which the cloud would replace the
 *     instances
 */
public record PoolSettings(String fingerprint, String launch, boolean waits) {
  /** The annotation of {@code PoolInstancesObserved} that holds this record. */
  public static final String ANNOTATION = Groups.OPERATIONS + "/pool-settings";

  /**
   * The annotation of {@code PoolInstancesDesired} that asks for it. Its value is the fingerprint
   * that the cloud may roll out, or empty.
   */
  public static final String RELEASED = Groups.OPERATIONS + "/released-settings";

  public static Optional<PoolSettings> of(Map<String, String> annotations) {
    return RolloutAnnotations.read(annotations, ANNOTATION, PoolSettings.class);
  }

  public static String launchOf(String version, String bootstrapRevision) {
    return version + "/" + bootstrapRevision;
  }
}
