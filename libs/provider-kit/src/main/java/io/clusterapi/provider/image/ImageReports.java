package io.clusterapi.provider.image;

import io.clusterapi.rollout.ImageReport;
import io.clusterapi.rollout.ImageReport.Image;
import io.clusterapi.rollout.ImageReport.Lookup;
import io.clusterapi.rollout.ImageReport.Presence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Merges how the machines and pools of a cluster use images into its report. Pure. */
public final class ImageReports {
  /** These limits keep the report far below the size that annotations may have. */
  private static final int MOST_LOOKUPS = 30;

  private static final int MOST_IMAGES = 20;
  private static final int MOST_USERS = 5;

  private ImageReports() {}

  /**
   * A lookup stays as it was while a read is still to come, as after a restart.
   *
   * @param before also tells the age of an image that has been deleted since
   */
  public static ImageReport of(List<ImageUse> uses, ImageReport before) {
    Map<String, List<ImageUse>> byKey = new TreeMap<>();
    for (ImageUse use : uses) {
      byKey.computeIfAbsent(use.key().orElse(use.query().label()), _ -> new ArrayList<>()).add(use);
    }
    List<Lookup> lookups = new ArrayList<>();
    byKey.forEach((key, same) -> {
      // The first pin is an image in use, so the first report must know them all.
      boolean complete =
          before.find(key).isPresent() || same.stream().allMatch(ImageUse::identified);
      if (complete && same.stream().allMatch(ImageUse::isAnswered)) {
        lookups.add(merge(key, same, before.find(key)));
      } else {
        before.find(key).ifPresent(lookups::add);
      }
    });
    return new ImageReport(lookups.subList(0, Math.min(lookups.size(), MOST_LOOKUPS)));
  }

  private static Lookup merge(String key, List<ImageUse> uses, Optional<Lookup> before) {
    Optional<String> failure =
        uses.stream()
            .filter(use -> use.listing().orElseThrow().failure() != null)
            .map(use ->
                "The provider cannot list %s: %s"
                    .formatted(use.query().label(), use.listing().orElseThrow().failure()))
            .findFirst();
    Optional<String> loss = uses.stream().flatMap(use -> use.findLoss().stream()).findFirst();
    Optional<String> message = failure.or(() -> loss);
    ImageUse first = uses.getFirst();
    return new Lookup(
        key,
        first.query().pinnable() && first.key().isPresent(),
        listImages(uses, before, failure.isPresent()),
        failure.isPresent()
            ? Presence.Unknown
            : loss.isPresent() ? Presence.Missing : Presence.Exists,
        message.orElse(null),
        message.isEmpty()
            ? List.of()
            : uses.stream().map(ImageUse::user).distinct().sorted().limit(MOST_USERS).toList());
  }

  private static List<Image> listImages(
      List<ImageUse> uses, Optional<Lookup> before, boolean failing) {
    Set<String> inUse = new TreeSet<>();
    Set<String> pinned = new TreeSet<>();
    Map<String, CloudImage> existing = new LinkedHashMap<>();
    for (ImageUse use : uses) {
      inUse.addAll(use.inUse());
      use.pinned().ifPresent(pinned::add);
      use.listing().orElseThrow().images().forEach(one -> existing.putIfAbsent(one.name(), one));
    }
    Set<String> wanted = new TreeSet<>(pinned);
    wanted.addAll(inUse);
    List<Image> images = new ArrayList<>();
    int newest = 0;
    for (CloudImage image : existing.values()) {
      boolean candidate = image.offered() && newest++ < ImageReport.NEWEST;
      if (wanted.remove(image.name()) || candidate) {
        images.add(
            new Image(
                image.name(),
                image.created(),
                failing ? Presence.Unknown : Presence.Exists,
                inUse.contains(image.name())));
      }
    }
    for (String name : wanted) {
      images.add(
          new Image(
              name,
              before.flatMap(lookup -> lookup.find(name)).map(Image::created).orElse(null),
              failing ? Presence.Unknown : Presence.Missing,
              inUse.contains(name)));
    }
    // The oldest image in use says more than those in the middle.
    for (int i = images.size() - 2; images.size() > MOST_IMAGES && i >= 0; i--) {
      if (!pinned.contains(images.get(i).name())) {
        images.remove(i);
      }
    }
    return images;
  }
}
