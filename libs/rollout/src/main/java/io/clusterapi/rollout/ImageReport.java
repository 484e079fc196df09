package io.clusterapi.rollout;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.clusterapi.model.rollout.RolloutAnnotations;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a provider knows about the images of one cluster's Machines and pools. It changes only when
 * an image appears or disappears, or gains its first or loses its last instance.
 *
 * @param lookups sorted by key
 */
public record ImageReport(List<Lookup> lookups) {

  /** How many of the newest images a lookup lists. */
  public static final int NEWEST = 10;

  public ImageReport {
    lookups = lookups == null ? List.of() : List.copyOf(lookups);
  }

  public enum Presence {
    Exists,
    Missing,
    /** The cloud has not answered, or has denied the read. */
    Unknown
  }

  /**
   * One way in which Machines or pools of the cluster get their image.
   *
   * @param key the same in every region and account that searches for the same images
   * @param pinnable false if the template names one image
   * @param images the newest comes first: the {@link #NEWEST} ones, those in use, and the pinned
   *     one. Those whose place in that order is unknown come last.
   * @param repair whether the image exists that a new instance would boot
   * @param message the cause and the fix, as a sentence; null if that image exists
   * @param usedBy up to five templates and pools, each as "Kind name"; empty without a message
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Lookup(
      String key,
      boolean pinnable,
      List<Image> images,
      Presence repair,
      String message,
      List<String> usedBy) {
    public Lookup {
      images = images == null ? List.of() : List.copyOf(images);
      repair = repair == null ? Presence.Unknown : repair;
      usedBy = usedBy == null ? List.of() : List.copyOf(usedBy);
    }

    public Optional<Image> find(String name) {
      return images.stream().filter(image -> image.name.equals(name)).findFirst();
    }
  }

  /**
   * @param name the same in every region; the ID of an image that was deleted before its name was
   *     read
   * @param created in the cluster's region; null if the cloud does not tell
   * @param inUse whether an instance of the cluster booted it
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Image(String name, Instant created, Presence presence, boolean inUse) {}

  public static Optional<ImageReport> of(Map<String, String> annotations) {
    return RolloutAnnotations.read(annotations, RolloutAnnotations.IMAGES, ImageReport.class);
  }

  public Optional<Lookup> find(String key) {
    return lookups.stream().filter(lookup -> key.equals(lookup.key)).findFirst();
  }
}
