package io.clusterapi.clusterctl.rollout;

import io.clusterapi.model.rollout.MaintenanceCalendar;
import io.clusterapi.rollout.Standing;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.semver4j.Semver;

/**
 * A Cluster as the plan sees it.
 *
 * @param proposed whether the files give it a new change
 * @param since when its change arrived
 * @param version the Kubernetes version that it is to run
 * @param obstacles what a person must do for this Cluster alone
 */
record Member(
    Standing standing,
    int machines,
    boolean changes,
    boolean proposed,
    MaintenanceCalendar calendar,
    Instant since,
    Optional<Semver> version,
    boolean upgrades,
    List<String> obstacles) {

  boolean hasBegun() {
    return !proposed && standing.hasBegun();
  }

  /** A new change of a failed Cluster may cure it, so the stop does not hold it. */
  boolean isCure() {
    return proposed && standing.state() == Standing.State.Failed;
  }

  /** When its change can begin, if it has its turn from this time on. */
  Instant start(Instant turn) {
    return hasBegun() ? turn : calendar.nextOpening(turn);
  }

  FleetPlan.Step step(
      String policy, String stage, Integer wave, Instant turn, List<String> before) {
    if (hasBegun()) {
      return new FleetPlan.Step(
          standing.cluster(), policy, stage, wave, machines, true, null, obstacles);
    }
    List<String> waits = new ArrayList<>(before);
    waits.addAll(obstacles);
    if (!calendar.isOpen(turn)) {
      waits.add(
          calendar
              .findFreeze(turn)
              .map(name -> "end of freeze " + name)
              .orElse("window " + String.join(" or ", calendar.names())));
    }
    return new FleetPlan.Step(
        standing.cluster(), policy, stage, wave, machines, false, start(turn), waits);
  }

  FleetPlan.Step stepWithoutTime(String policy, String stage, String wait) {
    return new FleetPlan.Step(
        standing.cluster(), policy, stage, null, machines, false, null, List.of(wait));
  }
}
