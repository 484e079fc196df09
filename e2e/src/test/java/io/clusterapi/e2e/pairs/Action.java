package io.clusterapi.e2e.pairs;

import java.util.function.BiFunction;

/** The things that a user does to a cluster. */
enum Action {
  SCALE(0, (site, _) -> ClusterErrands.scale(site)),
  UPGRADE(1, (site, _) -> ClusterErrands.upgrade(site)),
  ROTATE(3, OrderErrand::rotate),
  RESTORE(2, OrderErrand::restore),
  REMEDIATE(0, (site, _) -> ClusterErrands.remediate(site)),
  MOVE(0, (site, _) -> new MoveErrand(site)),
  RESTORE_PLANE(0, PlaneErrand::new),
  DELETE(1, (site, _) -> ClusterErrands.delete(site)),
  AGE(1, (site, _) -> new AgeErrand(site)),
  FAIL_CHECK(0, (site, _) -> new CheckErrand(site));

  /** How often it may end each Machine. A restore may make a rotation repeat its phase. */
  final int rounds;

  private final BiFunction<Site, String, Errand> errand;

  Action(int rounds, BiFunction<Site, String, Errand> errand) {
    this.rounds = rounds;
    this.errand = errand;
  }

  /**
   * @param name for the objects and files that it makes
   */
  Errand begin(Site site, String name) {
    return errand.apply(site, name);
  }

  /** An action under way. The user looks at it again and again, and follows each remedy. */
  interface Errand {
    /** Takes the next step. Returns whether the action has ended; it may be asked again. */
    boolean advance() throws Exception;
  }
}
