package io.clusterapi.planning;

import static io.clusterapi.planning.Obstacle.Deleting;
import static io.clusterapi.planning.Obstacle.NoClearance;
import static io.clusterapi.planning.Obstacle.NoPermit;
import static io.clusterapi.planning.Obstacle.Paused;
import static io.clusterapi.planning.Obstacle.Restoring;

import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** The table of the obstacles that stop each activity on a cluster (ADR 0066). */
public final class Arbiter {

  private Arbiter() {}

  private static Set<Obstacle> row(Activity activity) {
    return switch (activity) {
      case Deletion -> EnumSet.of(Paused);
      case Restore -> EnumSet.of(Paused, Deleting);
      case Repair -> EnumSet.of(Paused, Deleting, Restoring);
      case Rotation, Replacement -> EnumSet.of(Paused, Deleting, Restoring, NoPermit, NoClearance);
      case Upgrade -> EnumSet.allOf(Obstacle.class);
    };
  }

  /** The first obstacle that stops the activity. Empty if the way is free. */
  public static Optional<Obstacle> findStop(Activity activity, Set<Obstacle> present) {
    return row(activity).stream().filter(present::contains).findFirst();
  }
}
