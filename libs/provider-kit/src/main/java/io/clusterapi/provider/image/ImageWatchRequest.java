package io.clusterapi.provider.image;

import java.util.Set;

/**
 * Requests the {@link ImageListing} of a query until further notice.
 *
 * @param expected IDs and names of images whose presence the listing must tell
 * @param waiting whether an instance cannot be created until the cloud shows an image
 * @param unseen whether the cluster has no listing, as after it was read from the store again
 */
public record ImageWatchRequest(
    ImageQuery query, Set<String> expected, boolean waiting, boolean unseen) {
  /** The name of this request among those of its owner. */
  public static final String NAME = "images";
}
