package io.clusterapi.provider.image;

import java.util.Optional;
import java.util.Set;

/**
 * The images of a pool as the cloud shows them, by their IDs.
 *
 * @param booted those of its instances; empty while they are unknown
 * @param launch the one that a new instance gets; empty if the cloud chooses, or if it is unknown
 */
public record PoolImages(Optional<Set<String>> booted, Optional<String> launch) {
  public static final PoolImages UNKNOWN = new PoolImages(Optional.empty(), Optional.empty());
}
