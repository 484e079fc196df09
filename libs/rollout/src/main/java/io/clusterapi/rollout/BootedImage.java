package io.clusterapi.rollout;

import io.clusterapi.model.Groups;
import io.clusterapi.model.rollout.RolloutAnnotations;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The image that an instance booted. It is recorded because a deleted image has no name any more.
 *
 * @param lookup the key of a lookup in the cluster's {@link ImageReport}
 * @param name as in that report
 */
public record BootedImage(String lookup, String name) {

  /** The annotation of {@code PoolInstancesObserved} that holds a {@link Pool}. */
  public static final String POOL_ANNOTATION = Groups.OPERATIONS + "/followed-pin";

  /**
   * @param images by their IDs in the cloud
   */
  public record All(Map<String, BootedImage> images) {
    public All {
      Map<String, BootedImage> valid = new TreeMap<>(images == null ? Map.of() : images);
      valid.values().removeIf(image -> image == null || image.lookup == null || image.name == null);
      images = Collections.unmodifiableMap(valid);
    }
  }

  /**
   * What the new instances of a pinned pool boot.
   *
   * @param pin the {@link ImagePin#since} of the pin that they follow; the epoch while they do not
   *     follow the pin that the provider knows
   */
  public record Pool(Instant pin) {
    public static Optional<Pool> of(Map<String, String> annotations) {
      return RolloutAnnotations.read(annotations, POOL_ANNOTATION, Pool.class);
    }
  }

  public static Map<String, BootedImage> byId(Map<String, String> annotations) {
    return RolloutAnnotations.read(annotations, RolloutAnnotations.BOOTED_IMAGES, All.class)
        .map(All::images)
        .orElse(Map.of());
  }
}
