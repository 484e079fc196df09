package io.clusterapi.provider.image;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The answer to an {@link ImageQuery}, as an observation of each cluster that asks.
 *
 * @param key of the lookup; null if the cloud has never answered
 * @param images the newest comes first
 * @param absent the expected images that the cloud did not list after they had been asked for
 * @param failure why the latest reads have failed; else null. The images are then older.
 */
public record ImageListing(
    String key, List<CloudImage> images, Set<String> absent, String failure) {
  static final ImageListing UNREAD = new ImageListing(null, List.of(), Set.of(), null);

  public Optional<CloudImage> find(String idOrName) {
    return images.stream()
        .filter(image -> image.id().equals(idOrName) || image.name().equals(idOrName))
        .findFirst();
  }

  /** Whether it tells if the image exists. If not, the image may be newer than this listing. */
  public boolean covers(String idOrName) {
    return absent.contains(idOrName) || find(idOrName).isPresent();
  }
}
