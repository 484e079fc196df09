package io.clusterapi.model.rollout;

import io.clusterapi.model.Groups;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The image that an instance booted. An instance whose image is unknown has no such record.
 *
 * @param lookup the key of a lookup in the cluster's {@link ImageReport}
 * @param name as in that report
 */
public record BootedImage(String lookup, String name) {
  /** On an infrastructure machine. It is written once. */
  public static final String ANNOTATION = Groups.OPERATIONS + "/booted-image";

  /** The annotation of {@code PoolInstancesObserved} that holds a {@link Pool}. */
  public static final String POOL_ANNOTATION = Groups.OPERATIONS + "/booted-images";

  /**
   * The images of a pool's instances.
   *
   * @param pin the {@link ImagePin#since} of the pin that new instances follow; null for none
   */
  public record Pool(List<Instances> images, Instant pin) {
    public Pool {
      images = images == null ? List.of() : List.copyOf(images);
    }

    public static Optional<Pool> of(Map<String, String> annotations) {
      return RolloutAnnotations.read(annotations, POOL_ANNOTATION, Pool.class);
    }

    public Map<String, BootedImage> byProviderId() {
      Map<String, BootedImage> all = new TreeMap<>();
      images.forEach(group -> group.providerIds.forEach(id -> all.put(id, group.image)));
      return all;
    }
  }

  /** The instances of a pool that booted one image. */
  public record Instances(BootedImage image, List<String> providerIds) {}

  public static Optional<BootedImage> of(Map<String, String> annotations) {
    return RolloutAnnotations.read(annotations, ANNOTATION, BootedImage.class)
        .filter(image -> image.lookup != null && image.name != null);
  }
}
