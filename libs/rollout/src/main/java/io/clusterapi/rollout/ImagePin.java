package io.clusterapi.rollout;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.clusterapi.model.rollout.RolloutAnnotations;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The images that the new instances of a Cluster boot. cluster-svc writes it on the Cluster. The
 * owner of a new Machine copies it to that Machine, and machine-svc to the request of a pool,
 * because a provider may receive those records before the Cluster's.
 *
 * <p>A provider creates no instance for a pinnable lookup that the pin lacks. It lists the lookup
 * in its {@link ImageReport}, and waits.
 *
 * @param since orders the pins of a Cluster; it grows with every change
 * @param images the name of an image, by the key of its lookup
 * @param ended whether the Cluster is no longer pinned. Such a pin stays on the Cluster, so that it
 *     overrides the copies of earlier pins.
 */
public record ImagePin(
    Instant since,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> images,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean ended) {

  public ImagePin {
    images = Collections.unmodifiableMap(new TreeMap<>(images == null ? Map.of() : images));
  }

  /** The first pin of a Cluster. */
  public static ImagePin first(Map<String, String> images, Instant now) {
    return new ImagePin(now.truncatedTo(ChronoUnit.SECONDS), images, false);
  }

  /** Also returns a pin that has ended. */
  public static Optional<ImagePin> of(Map<String, String> annotations) {
    return RolloutAnnotations.read(annotations, RolloutAnnotations.IMAGE_PIN, ImagePin.class)
        .filter(pin -> pin.since != null);
  }

  /** The later of the Cluster's pin and a copy; empty if the Cluster is not pinned. */
  public static Optional<ImagePin> inForce(Map<String, String> cluster, Map<String, String> copy) {
    return Stream.concat(of(cluster).stream(), of(copy).stream())
        .max(Comparator.comparing(ImagePin::since))
        .filter(pin -> !pin.ended);
  }

  /** The annotations to add to a new Machine or to the request of a pool. */
  public static Map<String, String> copyFrom(Map<String, String> cluster) {
    return of(cluster)
        .map(_ -> Map.of(RolloutAnnotations.IMAGE_PIN, cluster.get(RolloutAnnotations.IMAGE_PIN)))
        .orElse(Map.of());
  }

  /** This pin if it has these images already, else its successor. */
  public ImagePin moveTo(Map<String, String> next, Instant now) {
    return !ended && images.equals(next) ? this : new ImagePin(after(now), next, false);
  }

  public ImagePin end(Instant now) {
    return ended ? this : new ImagePin(after(now), Map.of(), true);
  }

  private Instant after(Instant now) {
    Instant second = now.truncatedTo(ChronoUnit.SECONDS);
    return second.isAfter(since) ? second : since.plusSeconds(1);
  }
}
