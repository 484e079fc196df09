package io.clusterapi.planning;

import java.util.Set;

/**
 * The answer of a Cluster's policy and windows to one change.
 *
 * @param valid whether they admit the change at this moment
 */
public record Permit(boolean valid) {
  /** The input for the {@link Arbiter}, which decides whether an activity needs a permit. */
  public Set<Obstacle> obstacles() {
    return valid ? Set.of() : Set.of(Obstacle.NoPermit);
  }
}
