package io.clusterapi.provider.image;

import java.util.Optional;

/**
 * What a Cluster's pin means for the new instances of a machine or pool.
 *
 * @param id of the image that they must boot; else null
 * @param obstacle why the pinned image is not known, as a sentence; else null
 */
public record ImageChoice(String id, String obstacle) {
  /** The provider chooses as the template says. */
  public static final ImageChoice FREE = new ImageChoice(null, null);

  /** The reason of conditions while there is an obstacle. */
  public static final String WAITING = "WaitingForImagePin";

  public Optional<String> findId() {
    return Optional.ofNullable(id);
  }

  public boolean waits() {
    return obstacle != null;
  }
}
