package io.clusterapi.lanes;

import java.util.ArrayList;
import java.util.List;

/** Chooses the parts of a CI run between the daily part and the long parts, and their order. */
final class CiPlan {
  private CiPlan() {}

  /** Every part, each of which must end. */
  static List<Part> usual(Parts parts) {
    List<Part> queue = new ArrayList<>(dailyRest(parts));
    queue.addAll(parts.simulation());
    queue.addAll(parts.pairs());
    queue.add(parts.realNodes());
    queue.add(parts.endToEnd());
    queue.addAll(parts.modules());
    return queue;
  }

  /**
   * A slow machine cannot run every part in time. Only the README's test command must end. Modules
   * and simulated classes change their order in each turn, so that the deadline does not always
   * leave out the same tests.
   */
  static List<Part> slow(Parts parts, Turn turn) {
    List<Part> further = new ArrayList<>();
    for (Part part : parts.simulation()) {
      further.add(
          part.with(
              "-Dsurefire.runOrder=random", "-Dsurefire.runOrder.random.seed=" + turn.number()));
    }
    further.add(turn.rotate(parts.pairs()).get(0));
    further.add(parts.endToEnd());
    further.addAll(turn.rotate(parts.modules()));

    List<Part> queue = new ArrayList<>(dailyRest(parts));
    further.forEach(part -> queue.add(part.asOptional()));
    return queue.stream().map(part -> part.with("-Dcapi.test.thinning=4")).toList();
  }

  /** The tests of the README's command that the daily part leaves out. */
  private static List<Part> dailyRest(Parts parts) {
    return List.of(parts.dailySimulation(), parts.archives(), parts.dailyEndToEnd());
  }
}
